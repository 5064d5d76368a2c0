import { defineSaga, NonRetryableError, RetryPolicy } from "@sagascope/core";
import { roundOf } from "../../../../../packages/core/src/sagas/saga-round.ts";

const DAY_MS = 86_400_000;
const done = async (): Promise<string> => "ok";
const unavailable = (): Error =>
  Object.assign(new Error("down"), { status: 503, retryAfterMs: DAY_MS });

/** What goes wrong with an order. A card is declined unless its name ends in `good`. */
export interface RoundOrder {
  readonly card: string;
  /** The lengths of the approval's rounds; without it, no approval is needed. The last one repeats. */
  readonly approvalMs?: readonly number[];
  readonly cardTimeoutMs?: number;
  readonly mail?: "bounces" | "down";
  readonly carrier?: "refuses" | "down" | "bug";
}

type Events = { type: "APPROVE" } | { type: "REJECT" } | { type: "NEW_CARD"; card: string };

async function sendMail({ mail }: RoundOrder): Promise<void> {
  if (mail === "bounces") throw new NonRetryableError("bounced");
  if (mail === "down") throw unavailable();
}

const retry = new RetryPolicy({ maxAttempts: 3, baseMs: 1, maxMs: DAY_MS, jitter: "none" });

/** An order with reminders, up to three cards and an optional e-mail. */
export const roundOrder = defineSaga<RoundOrder, Events>("order", { defaults: { retry } })
  .step("reserve", { invoke: done, compensate: done })
  .waitFor("approval", {
    when: ({ context }) => context.input.approvalMs !== undefined,
    event: "APPROVE",
    rejectEvent: "REJECT",
    timeoutMs: ({ context }) =>
      context.input.approvalMs?.slice(0, roundOf(context, "approval").round).at(-1) ?? DAY_MS,
    rounds: 4,
    between: { notify: done },
  })
  .step("chargeCard", {
    async invoke({ context, received }) {
      const card = received?.card ?? context.input.card;
      if (card.endsWith("bug")) throw new TypeError("a bug");
      if (!card.endsWith("good")) throw new NonRetryableError(`${card} is declined`);
    },
    compensate: done,
    rounds: 3,
    between: {
      notify: ({ context }) => sendMail(context.input),
      event: "NEW_CARD",
      timeoutMs: ({ context }) => context.input.cardTimeoutMs ?? 3 * DAY_MS,
    },
  })
  .step("deliver", {
    async invoke({ context: { input } }) {
      if (input.carrier === "refuses") throw new NonRetryableError("no route");
      if (input.carrier === "down") throw unavailable();
      if (input.carrier === "bug") throw new TypeError("address is undefined");
    },
    pivot: true,
  })
  .step("confirm", { invoke: ({ context }) => sendMail(context.input), continueOn: "any-error" })
  .machine();

/** By subject: an order's input, and the further cards that its customer sends at once. */
export const ROUND_ORDERS = {
  plain: [{ card: "visa-good" }],
  between: [{ card: "visa-1" }],
  betweenAgain: [{ card: "visa-1" }, "visa-2"],
  secondCard: [{ card: "visa-1" }, "visa-good"],
  declined: [{ card: "visa-1" }, "visa-2", "visa-3"],
  noCard: [{ card: "visa-1", cardTimeoutMs: 1 }],
  refunded: [{ card: "visa-1", carrier: "refuses" }, "visa-good"],
  paused: [{ card: "visa-1", carrier: "bug" }, "visa-good"],
  pausedRound: [{ card: "visa-1" }, "visa-bug"],
  retrying: [{ card: "visa-good", carrier: "down" }],
  bounced: [{ card: "visa-good", mail: "bounces" }],
  askBounced: [{ card: "visa-1", mail: "bounces" }],
  askRetrying: [{ card: "visa-1", mail: "down" }],
  approval: [{ card: "visa-good", approvalMs: [DAY_MS] }],
  reminded: [{ card: "visa-good", approvalMs: [1, DAY_MS] }],
  lastReminder: [{ card: "visa-good", approvalMs: [1, 1, 1, DAY_MS] }],
  unapproved: [{ card: "visa-good", approvalMs: [1] }],
} as const satisfies Record<string, readonly [RoundOrder, ...string[]]>;
