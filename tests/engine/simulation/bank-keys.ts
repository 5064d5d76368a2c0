// The bank's memory of idempotency keys, and its answers to lookups.
import type { LookupResult } from "../../../packages/core/src/charts/logic.ts";
import { BEHAVIOURS, type Behaviour } from "./behaviours.ts";
import { KEY_LIFETIME_TICKS } from "./scenario.ts";

/** For how long a lookup may miss a request that has taken effect. */
const LAG_TICKS = 1;

interface Keyed {
  readonly key: string;
  readonly behaviour: Behaviour;
  readonly step: { readonly pends?: boolean | undefined };
  readonly caller: { readonly lacksLookups?: boolean | undefined };
}

/** What the bank has received. */
export interface BankKeys<Request> {
  /**
   * Note that a request has left its queue, if any, and has reached the bank.
   *
   * @returns whether the bank has forgotten that an earlier request with this key took effect
   */
  receive(request: Request): boolean;
  /**
   * How the bank treats a refund whose step has a lookup. It accepts the first of those that it would fail, and refuses it later.
   * Once a lookup has shown that, it answers a repeat with its stored acceptance.
   */
  treatRefund(key: string, drawn: Behaviour): Behaviour;
  /** Note that a lookup's refusal has reached its worker. */
  noteRefusalShown(key: string): void;
  /** @param isLagging - whether the answer comes from an index that lags */
  find(key: string, isLagging: boolean): LookupResult<{ readonly id: string }>;
}

export function createBankKeys<Request extends Keyed>(
  tickNow: () => number,
  isUnapplied: (request: Request) => boolean,
): BankKeys<Request> {
  const accepted = new Map<string, { readonly request: Request; readonly tick: number }>();
  const latest = new Map<string, Request>();
  const refusedLater = new Set<string>();
  const shown = new Set<string>();
  const seen = new Set<string>();
  return {
    treatRefund(key, drawn) {
      if (refusedLater.has(key)) return shown.has(key) ? "repeatsAcceptance" : "declines";
      const isFirst = !seen.has(key) && !latest.has(key);
      seen.add(key);
      if (!isFirst || BEHAVIOURS[drawn].takesEffect || drawn === "hangs") return drawn;
      refusedLater.add(key);
      return "acceptsThenRefuses";
    },
    noteRefusalShown: (key) => void shown.add(key),
    receive(request) {
      const { key, behaviour } = request;
      latest.set(key, request);
      const first = accepted.get(key);
      if (first === undefined && BEHAVIOURS[behaviour].takesEffect)
        accepted.set(key, { request, tick: tickNow() });
      return first !== undefined && tickNow() - first.tick >= KEY_LIFETIME_TICKS;
    },
    find(key, isLagging) {
      const first = accepted.get(key);
      const isRefused = refusedLater.has(key) || latest.get(key)?.behaviour === "declines";
      if (first === undefined) return { found: isRefused ? "refused" : "nothing" };
      // Code without a lookup does not send the reference that a lookup searches for.
      if (first.request.caller.lacksLookups && !first.request.step.pends)
        return { found: "nothing" };
      if (first.request.behaviour === "pendsThenRefuses") return { found: "refused" };
      if (isLagging && tickNow() - first.tick <= LAG_TICKS) return { found: "nothing" };
      return isUnapplied(first.request)
        ? { found: "pending" }
        : { found: "applied", result: { id: key } };
    },
  };
}
