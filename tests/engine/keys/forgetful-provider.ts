import type { LookupResult } from "../../../packages/core/src/charts/logic.ts";
import { NonRetryableError } from "../../../packages/core/src/kernel/retry-errors.ts";
import type { SimulatedClock } from "../../../packages/core/src/testing/kit/simulated-clock.ts";
import { HOUR_MS } from "../sagas/forward-shop.ts";

/** What the provider does with the next request. */
export type Fault =
  | "lose response"
  | "lose request"
  | "lose refusal"
  | "hang"
  | "turn away"
  /** The client loses the response, sends the request again, and reports the 429 of that. */
  | "resend unseen"
  /** The provider accepts the request and then refuses it. It answers a repeat with its acceptance. */
  | "lose acceptance";

interface Call {
  readonly idempotencyKey: string;
}

const lost = (): Error => Object.assign(new Error("socket hang up"), { code: "ECONNRESET" });

/** A provider that recognises an idempotency key for an hour, and keeps its books for ever. */
export function createForgetfulProvider(clock: SimulatedClock, ...faults: readonly Fault[]) {
  const nowMs = (): number => clock.now().getTime();
  const books: { readonly id: number; readonly key: string; readonly atMs: number }[] = [];
  const refused = new Set<string>();
  const accepted = new Set<string>();
  const provider = {
    books,
    faults: [...faults],
    /** Every request and lookup, in order. */
    log: [] as ("send" | "ask")[],
    /** If set, every lookup gives this answer, or throws this error. */
    lookupFault: undefined as "pending" | "nothing" | Error | undefined,
    /** Take effect, as a request that was delayed does. */
    apply(key: string): { readonly id: number } {
      const known = books.find((one) => one.key === key && nowMs() - one.atMs < HOUR_MS);
      const id = known?.id ?? books.push({ id: books.length + 1, key, atMs: nowMs() });
      return { id };
    },
    hang: () => clock.sleep(1_000 * HOUR_MS),
    async invoke({ idempotencyKey: key }: Call): Promise<{ readonly id: number }> {
      provider.log.push("send");
      const fault = provider.faults.shift();
      if (fault === "turn away")
        throw Object.assign(new Error("connect ECONNREFUSED"), {
          code: "ECONNREFUSED",
          isAxiosError: true,
        });
      if (accepted.has(key)) return { id: 0 };
      if (fault === "lose acceptance") {
        accepted.add(key);
        refused.add(key);
        throw lost();
      }
      if (refused.has(key)) throw new NonRetryableError("declined");
      if (fault === "lose refusal") refused.add(key);
      if (fault === "lose request" || fault === "lose refusal") throw lost();
      const result = provider.apply(key);
      if (fault === "lose response") throw lost();
      if (fault === "resend unseen")
        throw Object.assign(new Error("too many requests"), { status: 429 });
      if (fault === "hang") await provider.hang();
      return result;
    },
    async lookup({ idempotencyKey: key }: Call): Promise<LookupResult<{ readonly id: number }>> {
      provider.log.push("ask");
      if (provider.lookupFault instanceof Error) throw provider.lookupFault;
      if (provider.lookupFault) return { found: provider.lookupFault };
      const entry = books.find((one) => one.key === key);
      if (entry) return { found: "applied", result: { id: entry.id } };
      return { found: refused.has(key) ? "refused" : "nothing" };
    },
  };
  return provider;
}
