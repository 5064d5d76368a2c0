import { packageIn, withoutPackage } from "../operations/diagnosis/short-types.ts";
import { spanText } from "../operations/diagnosis/usually-text.ts";
import type { ReceiverState } from "../receivers/receiver-state.ts";
import { candidatesText } from "../receivers/receiver-text.ts";
import type { EngineFacts, ListedStall } from "./engine-facts.ts";
import type { EngineProblem } from "./engine-problem.ts";

/** Every release knows these harms, so an earlier one can send and end the alert. */
const HARM_OF_LEVEL = { new: undefined, warning: "delayed", page: "stalled" } as const;

/** The stalls of observed orders. Their text names no order, because erasure cannot reach a sent notification. */
export function stalledOrders({ stalls = [] }: EngineFacts): EngineProblem[] {
  const typePackage = packageIn(stalls);
  return stalls.map((stall): EngineProblem => {
    const { key, level, count, ageMs, receiver, after } = stall;
    const shown = withoutPackage(stall, typePackage);
    return {
      ...{ kind: "stalled-orders", key: `stall ${key}`, stall, count, ageMs },
      ...{ label: headlineOf(shown), name: "", detail: evidenceOf(shown) },
      place: receiver
        ? `receiver ${receiver.name}`
        : `orders after ${[after.service, after.event].filter(Boolean).join(" › ")}`,
      link: {
        label: "Quiet orders",
        path: `/choreography?quiet=1&stall=${encodeURIComponent(key)}`,
      },
      owners: [
        ...stall.projects,
        ...receiversOf(stall).map(({ name }) => name),
        after.service,
        after.topic,
      ].flatMap((name) => name ?? []),
      harm: HARM_OF_LEVEL[level],
      action: actionOf(shown),
    };
  });
}

function receiversOf({ receiver, candidates = [] }: ListedStall): readonly ReceiverState[] {
  return receiver ? [receiver] : candidates;
}

function headlineOf(stall: ListedStall): string {
  const { count, receiver, isInQueue, isOvertaken, after, hasOpeningHours } = stall;
  const orders = `${count.toLocaleString("en-US")} ${count === 1 ? "order" : "orders"}`;
  const are = `${orders} ${count === 1 ? "is" : "are"}`;
  if (isInQueue) return `${are} waiting for ${candidatesText(receiversOf(stall))}.`;
  if (!isOvertaken)
    return `${are} ${hasOpeningHours ? "" : "possibly "}quiet after ${after.event}.`;
  // The receiver has handled a later message, so these orders' messages are no longer in its queue.
  const consumed = receiver ? `, which was consumed from ${receiver.address}` : "";
  return `${orders} reached ${after.event}${consumed}, and nothing followed, although later orders went on.`;
}

function evidenceOf(stall: ListedStall): string {
  const { receiver, isInQueue, isOvertaken, after, next, usualMs, hasOpeningHours } = stall;
  const named = isInQueue || (isOvertaken && receiver) ? [] : receiversOf(stall);
  return [
    next && usualMs !== undefined
      ? `${next.event} usually follows ${after.event} within ${spanText(usualMs, Math.ceil)}.`
      : `The last event was ${after.event}.`,
    named.length > 0 &&
      `${receiver ? "That event goes to" : "The cause may be"} ${candidatesText(named)}.`,
    !(isInQueue || isOvertaken || hasOpeningHours) &&
      "Opening hours are not known until a week has been observed.",
  ]
    .filter(Boolean)
    .join(" ");
}

function actionOf({ receiver, isInQueue, isOvertaken, next }: ListedStall): string {
  if (isOvertaken)
    return "Send their messages again, or resolve them under Quiet orders or with 'sagascope orders resolve'.";
  if (!receiver || !isInQueue)
    return `Check the service that sends ${next?.event ?? "the next event"}: its log, and its dead letters.`;
  return receiver.reading?.noConsumerMs === undefined
    ? `Check whether the consumers of ${receiver.address} hang, crash or are too few.`
    : `Start the service that ${receiver.broker === "kafka" ? "has the consumer group" : "consumes"} ${receiver.address}. If it has been retired, remove its receiver.`;
}
