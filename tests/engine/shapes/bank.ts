// A bank with its own books, behind calls and behind commands. It shares no code with the ledger.

import { PendingError } from "../../../packages/core/src/kernel/pending-error.ts";
import { NonRetryableError } from "../../../packages/core/src/kernel/retry-errors.ts";

export type Kind = "charge" | "refund";

/** What the bank does with a new key. `lose` applies it without an answer, and `hold` waits for `release`. */
export type Mode = "work" | "decline" | "lose" | "hold";

export type Decision = "applied" | "refused";

/** The card that an order starts with, in a shape with a second card. */
export const FIRST_CARD = "first card";

export interface Operation {
  readonly kind: Kind;
  readonly key: string;
  /** For a refund: the key of its charge. */
  readonly of?: string | undefined;
  readonly card?: string | undefined;
  /** The saga that sent it. */
  readonly subject: string;
  status: Decision | "held";
  /** Sends the answers that wait for the decision. */
  readonly waiting: ((decision: Decision) => unknown)[];
}

export type Bank = ReturnType<typeof createBank>;

/** @param refundsBlindly - whether the saga may ask to refund a charge that failed */
export function createBank(refundsBlindly: boolean) {
  const operations = new Map<string, Operation>();
  const payments = new Set<string>();
  const refunded = new Set<string>();
  const bank = {
    modes: { charge: "work", refund: "work", [FIRST_CARD]: "decline" } as Record<
      Kind | typeof FIRST_CARD,
      Mode
    >,
    operations,
    /** The payments that are in effect. */
    payments,
    /** The charges that have been paid back. */
    refunded,
    /** How often money was paid back for a charge that had been refunded. */
    secondRefunds: 0,
    /** How often a refund was asked for a charge that the bank had refused, or had never seen. */
    baselessRefunds: 0,
    /** How often a key was repeated with another card. */
    changedCards: 0,

    /** Take a request, and answer it now, later or never. A repeated key gets the first one's answer. */
    receive(
      request: Pick<Operation, "kind" | "key" | "of" | "card" | "subject">,
      answer: Operation["waiting"][0],
    ) {
      const { kind, key, of, card } = request;
      const known = operations.get(key);
      const operation: Operation = known ?? { ...request, status: "held", waiting: [] };
      const mode = bank.modes[card === FIRST_CARD ? card : kind];
      if (operation.card !== card) bank.changedCards += 1;
      if (known === undefined) {
        operations.set(key, operation);
        const charge = operations.get(of ?? "")?.status ?? "refused";
        if (kind === "refund" && charge === "refused" && !refundsBlindly) bank.baselessRefunds += 1;
        if (mode !== "hold") decide(operation, mode === "decline" ? "refused" : "applied");
      }
      if (operation.status === "held") operation.waiting.push(answer);
      else if (mode === "lose") return "lost";
      else answer(operation.status);
      return operation.status;
    },

    findHeld: (kind?: Kind): Operation | undefined =>
      [...operations.values()].find(
        (one) => one.status === "held" && one.kind === (kind ?? one.kind),
      ),

    release(operation: Operation, decision: Decision): void {
      decide(operation, decision);
      for (const answer of operation.waiting.splice(0)) answer(decision);
    },

    refund(key: string): void {
      if (payments.delete(key)) refunded.add(key);
      else if (refunded.has(key)) bank.secondRefunds += 1;
    },
  };

  function decide(operation: Operation, decision: Decision): void {
    operation.status = decision;
    if (decision === "refused") return;
    if (operation.kind === "charge") payments.add(operation.key);
    // A refund that runs before its charge does nothing.
    else bank.refund(operation.of ?? "");
  }

  return bank;
}

export interface Call {
  readonly subject: string;
  readonly idempotencyKey: string;
  readonly stepIdempotencyKey?: string | undefined;
  readonly round?: number;
  readonly received?: { readonly card: string };
}

/**
 * The bank as a step's service.
 *
 * @param wait - if given, a held call gets its response late; otherwise it is accepted as pending
 */
export function callOf(
  bank: Bank,
  kind: Kind,
  wait?: (signal: AbortSignal) => Promise<unknown>,
  cardOf?: (call: Call) => string | undefined,
) {
  return async (call: Call): Promise<object> => {
    const { idempotencyKey: key, stepIdempotencyKey, subject } = call;
    const answered = new AbortController();
    const status = bank.receive(
      { kind, key, of: stepIdempotencyKey, card: cardOf?.(call), subject },
      () => answered.abort(),
    );
    if (status === "lost") throw Object.assign(new Error("socket hang up"), { code: "ECONNRESET" });
    if (status === "held") {
      if (wait === undefined) throw new PendingError();
      await wait(answered.signal);
    }
    if (bank.operations.get(key)?.status !== "applied") throw new NonRetryableError("declined");
    return {};
  };
}

export function lookupOf(bank: Bank) {
  return async ({ idempotencyKey }: Call) => {
    const status = bank.operations.get(idempotencyKey)?.status ?? "nothing";
    return { found: status === "held" ? "pending" : status, result: {} };
  };
}
