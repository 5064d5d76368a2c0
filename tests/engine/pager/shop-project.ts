import { defineProject, type Project } from "../../../packages/core/src/projects/define-project.ts";
import type { ScheduleDefinition } from "../../../packages/core/src/projects/schedule.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { RetryPolicy } from "../../../packages/core/src/sagas/retry-policy.ts";
import { sagaBuilder } from "../../../packages/core/src/sagas/saga-builder.ts";

export interface Bank {
  /** The error for an attempt of the order with this number, if any. */
  answer: (n: number, attempt: number, round: number) => Error | undefined;
}

interface Call {
  readonly context: { readonly input: unknown };
  readonly attempt: number;
  readonly round?: number;
}

export const BANK_USERS = ["order", "rental", "ticket", "gift"] as const;

/** By saga: what happens between the daily attempts of its charge. */
export const DUNNING = {
  invoice: { timeoutMs: 86_400_000 },
  reminder: { event: "NEW_CARD", timeoutMs: 86_400_000, onTimeout: "continue" },
} as const;

const BRIEF = new RetryPolicy({ maxAttempts: 4, baseMs: 1 });
const PATIENT = new RetryPolicy({
  maxAttempts: 100,
  baseMs: 60_000,
  maxMs: 60_000,
  jitter: "none",
});
/** These sagas compensate after an outage, where those of `defineSaga` pause. */
const COMPENSATING = {
  unrecognizedErrors: "unknown",
  pauseOn: "programming-error",
  defaults: {
    retry: new RetryPolicy({ maxAttempts: 5, baseMs: 500 }),
    compensateRetry: new RetryPolicy({ maxAttempts: 10, baseMs: 1_000 }),
  },
} as const;
const nothing = async (): Promise<void> => {};

export interface Deployment {
  /** `2` adds a step to `renewal`, which a worker of the first version cannot run. */
  readonly version?: "2" | undefined;
  readonly schedules?: readonly ScheduleDefinition[];
}

export function shopProject(bank: Bank, { version, schedules }: Deployment = {}): Project {
  const charge = async ({ context, attempt, round = 1 }: Call): Promise<void> => {
    const error = bank.answer((context.input as { n: number }).n, attempt, round);
    if (error) throw error;
  };
  const paying = (id: string, retry = BRIEF, own = "1") =>
    sagaBuilder(id, { ...COMPENSATING, version: own })
      .step("reserve", { invoke: nothing, compensate: nothing })
      .step("charge", { invoke: charge, compensate: nothing, retry });
  const renewal = paying("renewal", PATIENT).machine();
  const next = paying("renewal", PATIENT, "2").step("thank", { invoke: nothing }).machine();
  const booking = defineSaga<{ n: number }>("booking")
    .step("hotel", { invoke: charge, compensate: nothing })
    .machine();
  return defineProject({
    name: "shop",
    schedules,
    machines: [
      ...BANK_USERS.map((id) => paying(id).machine()),
      version ? { ...next, previous: [renewal] } : renewal,
      sagaBuilder("checkout", COMPENSATING)
        .step("reserve", { invoke: nothing, compensate: nothing })
        .waitFor("payment", { event: "PAID", timeoutMs: 30 * 60_000 })
        .machine(),
      defineSaga<{ n: number }, { type: "NEW_CARD" }>("basket")
        .step("charge", {
          invoke: charge,
          compensate: nothing,
          rounds: 3,
          between: { notify: nothing, event: "NEW_CARD", timeoutMs: 3 * 86_400_000 },
        })
        .machine(),
      ...Object.entries(DUNNING).map(([id, between]) =>
        defineSaga(id)
          .step("charge", { invoke: charge, compensate: nothing, rounds: 3, between })
          .machine(),
      ),
      booking,
      defineSaga<{ n: number }>("tour")
        .step("stay", { invoke: booking, input: ({ context }) => context.input })
        .waitFor("payment", { event: "PAID", timeoutMs: 20 * 60_000, onTimeout: "continue" })
        .machine(),
      ...["trip", "cruise"].map((id) =>
        defineSaga(id)
          .step("hotel", {
            invoke: charge,
            compensate: nothing,
            limit: { name: "hotels", concurrency: 50 },
          })
          .machine(),
      ),
      defineSaga("transfer")
        .step("hotel", {
          invoke: charge,
          compensate: nothing,
          retry: new RetryPolicy({
            maxAttempts: 9,
            baseMs: 1,
            factor: 1_100,
            maxMs: 3_600_000,
            jitter: "none",
          }),
          limit: { name: "hotels", concurrency: 50 },
        })
        .machine(),
      defineSaga("fallback")
        .step("charge", { invoke: charge, compensate: nothing, rounds: 2 })
        .machine(),
      defineSaga("voucher")
        .step("redeem", { invoke: charge, compensate: nothing, continueOn: "refusal" })
        .machine(),
      defineSaga("receipt")
        .step("mail", { invoke: charge, retry: BRIEF, continueOn: "any-error" })
        .machine(),
      sagaBuilder("mailing", COMPENSATING)
        .step("send", { invoke: nothing, limit: { rate: { limit: 1, perMs: 3_600_000 } } })
        .machine(),
    ],
  });
}
