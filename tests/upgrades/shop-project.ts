// The project that workers of different releases run side by side. It uses only the public API.
import { env } from "node:process";
import { defineProject, NonRetryableError, RetryPolicy, sagaBuilder } from "@sagascope/core";

/** What the bank receives. */
export interface BankRequest {
  readonly order: string;
  readonly service: string;
  readonly key: string;
  /** For a compensation: the key of its step. */
  readonly undoes?: string | undefined;
}

interface Call {
  readonly context: { readonly input: { readonly order: string } };
  readonly idempotencyKey: string;
  readonly stepIdempotencyKey?: string | undefined;
  readonly signal: AbortSignal;
}

const BEFORE_PAYMENT = ["open", "reserve", "coupon", "points", "tax"];
const AFTER_PAYMENT = ["invoice", "pick", "pack", "label", "insure", "ship"];
/** What a completed order has in effect. */
export const SERVICES: readonly string[] = [
  ...BEFORE_PAYMENT,
  "authorize",
  "charge",
  ...AFTER_PAYMENT,
];

const post = (service: string) => async (call: Call) => {
  const { context, idempotencyKey: key, stepIdempotencyKey: undoes, signal } = call;
  const body = JSON.stringify({ order: context.input.order, service, key, undoes });
  const response = await fetch(`${env.TEST_SERVICES_URL}`, { method: "POST", body, signal });
  if (response.status === 402) throw new NonRetryableError("declined");
  if (response.status === 429) throw Object.assign(new Error("too many requests"), { status: 429 });
  return (await response.json()) as never;
};

const retry = new RetryPolicy({ maxAttempts: 3, baseMs: 50, maxMs: 200 });
const defaults = { retry, compensateRetry: retry, compensateTimeoutMs: 600_000 };
export const undoable = (
  name: string,
): Record<"invoke" | "compensate", ReturnType<typeof post>> => ({
  invoke: post(name),
  compensate: post(`undo ${name}`),
});

const payment = sagaBuilder<Call["context"]["input"]>("payment", { defaults })
  .step("authorize", undoable("authorize"))
  .step("charge", { ...undoable("charge"), lookup: post("lookup") })
  .machine();

const start = sagaBuilder<Call["context"]["input"]>("order", { defaults });
const withSteps = (saga: typeof start, names: readonly string[]): typeof start =>
  names.reduce((built, name) => {
    const pauses = name === "label" && { pauseOn: "retryable-error" as const };
    return built.step(name, { ...undoable(name), ...pauses }) as unknown as typeof start;
  }, saga);
const paid = withSteps(start, BEFORE_PAYMENT).step("pay", {
  invoke: payment,
  input: ({ context }) => context.input,
}) as unknown as typeof start;

export default defineProject({
  name: "shop",
  machines: [withSteps(paid, AFTER_PAYMENT).machine(), payment],
});
