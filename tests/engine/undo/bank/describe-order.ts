import type { Run } from "./play.ts";

/** The requests, answers, charges and dead letters of one order, for a failure's message. */
export function describeOrder(
  { orders, books, acts, letters }: Run,
  subject: string,
): readonly string[] {
  const isOurs = ({ order }: { readonly order: string }) => order === subject;
  const lines = [
    ...acts.filter(isOurs).map(({ atMs, by, kind, isForced, status, answer, message = "" }) => ({
      atMs,
      text: `${by}: ${isForced ? "forced " : ""}${kind} while ${status}: ${answer} ${message}`,
    })),
    ...books.requests.filter(isOurs).map(({ atMs, kind, key, of, hasFailed }) => ({
      atMs,
      text: `bank: ${kind} ${key} ${of?.id ?? ""} ${hasFailed ? "(fault)" : ""}`,
    })),
  ];
  return [
    JSON.stringify(orders.find((order) => order.subject === subject)?.saga),
    ...lines.sort((a, b) => a.atMs - b.atMs).map(({ atMs, text }) => `${atMs / 1_000} s ${text}`),
    ...books.charges.filter(isOurs).map((one) => `${one.id} ${one.key}: refunds [${one.refunds}]`),
    ...letters.filter(isOurs).map(({ reason, eventType }) => `dead letter ${reason} ${eventType}`),
  ];
}
