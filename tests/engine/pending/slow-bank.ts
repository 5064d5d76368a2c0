// A bank that finishes payments and refunds later, and the options of a step that uses it.
import type { JsonValue } from "../../../packages/core/src/kernel/json.ts";
import { PendingError } from "../../../packages/core/src/kernel/pending-error.ts";

export const MINUTE_MS = 60_000;
export const DAY_MS = 86_400_000;

type Status = "pending" | "applied" | "refused";

interface Call {
  readonly idempotencyKey: string;
  readonly firstSentAt: Date;
  readonly progress?: JsonValue | undefined;
}

export function createSlowBank() {
  const statuses = new Map<string, Status>();
  const bank = {
    statuses,
    /** The keys of all requests, lookups and aborts, with repeats. */
    sent: [] as string[],
    asked: [] as Call[],
    aborted: [] as string[],
    /** Runs after the bank has accepted a request, and before it answers. */
    onRequest: async (): Promise<unknown> => undefined,
    /** Runs after a lookup has read its status. A result replaces the answer. */
    onLookup: async (): Promise<unknown> => undefined,
    canAbort: true,
    /** Finish the pending requests whose keys contain `part`. */
    finish(status: Status, part = ""): void {
      for (const [key, was] of statuses)
        if (was === "pending" && key.includes(part)) statuses.set(key, status);
    },
    async request({ idempotencyKey: key }: Call): Promise<{ id: string }> {
      bank.sent.push(key);
      if (!statuses.has(key)) statuses.set(key, "pending");
      await bank.onRequest();
      throw new PendingError({ url: `https://bank.example/${key}` });
    },
    async lookup(call: Call): Promise<never> {
      bank.asked.push(call);
      const found = statuses.get(call.idempotencyKey) ?? "nothing";
      return ((await bank.onLookup()) ?? { found, result: { id: call.idempotencyKey } }) as never;
    },
    async abort({ idempotencyKey: key }: Call): Promise<void> {
      bank.aborted.push(key);
      if (!bank.canAbort) throw new Error("a debit cannot be stopped");
      bank.finish("refused", key);
    },
  };
  const charge = {
    invoke: bank.request,
    lookup: bank.lookup,
    abort: bank.abort,
    pendingMs: 14 * DAY_MS,
    keyLifetimeMs: DAY_MS,
    timeoutMs: 10_000,
  };
  const refund = {
    compensate: bank.request,
    compensateLookup: bank.lookup,
    compensatePendingMs: 30 * DAY_MS,
  };
  return { bank, charge, refund };
}
