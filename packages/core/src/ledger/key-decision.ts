// The only place that decides whether an idempotency key is sent again. The worker obeys it, and dry runs and diagnoses predict with it.

import type { Found } from "../ports/key-notes.ts";
import type { KeyFacts } from "../projects/declared-keys.ts";
import { DEFAULT_KEY_LIFETIME_MS } from "../sagas/key-lifetime.ts";
import type { KeyHistory } from "./key-history.ts";

/**
 * What an attempt does with a key that has been sent before.
 *
 * - `use-result`: end with the stored result, which the provider would repeat if it still had the key.
 * - `use-reply`: end with what the lookup has just found, or with its failure.
 * - `wait`: the provider has accepted the key, so only a later lookup can decide.
 * - `stop-refused`: fail, because the provider could answer a repeat with the acceptance that preceded its refusal.
 * - `stop-expired`: fail with an unknown outcome.
 */
export type KeyDecision =
  | "send"
  | "ask"
  | "use-result"
  | "use-reply"
  | "wait"
  | "stop-refused"
  | "stop-expired";

/** The latest lookup of the attempt that is being decided. Times count from the read of the history. */
export interface Asked {
  readonly found: Found | "failure";
  readonly startedMs: number;
  readonly endedMs: number;
}

/** Decide an attempt's next move. After `ask`, decide again with the reply. */
export function decideKey(history: KeyHistory, policy: KeyFacts, asked?: Asked): KeyDecision {
  const { hasLookup, lifetimeMs = DEFAULT_KEY_LIFETIME_MS } = policy;
  const { mayHaveTakenEffect, isRefused } = history;
  const isExpiredAt = (elapsedMs = 0): boolean => history.lifeMs + elapsedMs >= lifetimeMs;
  const isExpired = isExpiredAt(asked?.endedMs);
  if (asked === undefined) {
    if (history.hasResult && (isExpired || hasLookup || history.isFound)) return "use-result";
    if (hasLookup && (mayHaveTakenEffect || isRefused || history.ageMs >= lifetimeMs)) return "ask";
  } else if (isFinal(asked.found) || (asked.found === "pending" && !history.isAccepted))
    return "use-reply";
  if (isRefused) return "stop-refused";
  if (history.isAccepted) return "wait";
  // A key that was turned away may hide a request that its client resent, so it waits for the lookup once it has expired.
  if (asked?.found === "failure" && (mayHaveTakenEffect || isExpired))
    return history.latest === "checked" && !isExpired ? "send" : "use-reply";
  if (asked?.found === "nothing") {
    // A lookup may lag. Only the key covers that, unless the key had expired before the lookup began.
    if (isExpired && !isExpiredAt(asked.startedMs)) return "ask";
    if (isNothingTrusted(history)) return "send";
  }
  return mayHaveTakenEffect && isExpired ? "stop-expired" : "send";
}

/**
 * What ends a call that must not be sent again. `not-made` leaves whatever doubt its attempts have left, and `follow` is for a key
 * that its provider has accepted, which {@link decideKey} never sends.
 */
export type EndingDecision = "use-result" | "stop-refused" | "follow" | "ask" | "not-made";

/** Decide how to end a call without sending its key. */
export function decideEnding(history: KeyHistory | undefined, hasLookup: boolean): EndingDecision {
  if (history === undefined) return "not-made";
  if (history.hasResult) return "use-result";
  if (history.isRefused) return "stop-refused";
  if (history.isAccepted) return "follow";
  return hasLookup && history.mayHaveTakenEffect ? "ask" : "not-made";
}

function isFinal(found: Asked["found"]): boolean {
  return found === "applied" || found === "refused";
}

/** What an attempt would do now, if its lookup found nothing. */
export function predictKey(
  history: KeyHistory,
  policy: KeyFacts,
): { readonly asks: boolean; readonly decision: KeyDecision } {
  const asks = decideKey(history, policy) === "ask";
  const asked = asks ? ({ found: "nothing", startedMs: 0, endedMs: 0 } as const) : undefined;
  return { asks, decision: decideKey(history, policy, asked) };
}

/** Whether an expired key stops its call until an operator answers or skips it. A lookup first gets one attempt to find the call. */
export function needsOperator(history: KeyHistory, policy: KeyFacts): boolean {
  const { asks, decision } = predictKey(history, policy);
  return decision === "stop-expired" && (!asks || history.latest === "withheld");
}

/** Whether a key is sent again only after an operator's answer. No answer overrides a reported success. */
export function needsAnswer(history: KeyHistory, policy: KeyFacts): boolean {
  return needsOperator(history, policy) && !history.hasSucceeded;
}

/** Whether a lookup would find the call if it had taken effect. */
function isNothingTrusted({ hasReference, hasSucceeded, isAccepted }: KeyHistory): boolean {
  return hasReference && !hasSucceeded && !isAccepted;
}
