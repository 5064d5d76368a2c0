import { attemptText, retriedName } from "../../kernel/display-status.ts";
import { TIME_UNITS } from "../../kernel/time-units.ts";
import type { DeclaredLimits } from "../../ports/call-limits.ts";
import { progressText } from "../../ports/item-groups.ts";
import type { CallRate } from "../../projects/project.ts";
import type { RetryInProgress } from "./explanation.ts";
import type { LimitFacts } from "./subject-facts.ts";

/**
 * Describe the limits that block a call, as text to follow "is waiting for". Between two claims, it is possible that
 * none of the limits is exhausted; in that case all limits are listed.
 */
export function awaitedLimits({ declared, used }: LimitFacts): string {
  const limits = (["keyConcurrency", "keyRate", "concurrency", "rate"] as const).flatMap((name) => {
    const limit = declared?.[name];
    if (limit === undefined) return [];
    const owner = name.startsWith("key") ? "its key's" : "the service's";
    return typeof limit === "number"
      ? { isUsedUp: used[name] >= limit, text: `${owner} concurrency limit of ${limit}` }
      : { isUsedUp: used[name] >= limit.limit, text: `${owner} rate limit of ${rateText(limit)}` };
  });
  const usedUp = limits.filter(({ isUsedUp }) => isUsedUp);
  const texts = (usedUp.length > 0 ? usedUp : limits).map(({ text }) => text).join(" and ");
  return usedUp.length > 0 ? texts : `its turn under ${texts || "the service's limits"}`;
}

/** For example, `20 at a time, 5 per minute for each key`. */
export function describeLimits({
  concurrency,
  rate,
  keyConcurrency,
  keyRate,
  shared,
}: DeclaredLimits): string {
  const parts = [
    concurrency && `${concurrency} at a time`,
    rate && rateText(rate),
    keyConcurrency && `${keyConcurrency} at a time for each key`,
    keyRate && `${rateText(keyRate)} for each key`,
    shared && `shared as '${shared.name}'`,
  ];
  return parts.filter(Boolean).join(", ") || "keys take turns";
}

function rateText({ limit, perMs }: CallRate): string {
  const [unit, unitMs] = TIME_UNITS.find(([, ms]) => perMs % ms === 0) ?? ["millisecond", 1];
  return `${limit} per ${perMs === unitMs ? unit : `${perMs / unitMs} ${unit}s`}`;
}

/** `attempt 3 is due at …` */
export function nextAttemptText(retry: RetryInProgress, when?: (time: Date) => string): string {
  const { attempt, limits } = retry;
  return limits
    ? `attempt ${attempt} is waiting for ${awaitedLimits(limits)}`
    : attemptText(retry, when);
}

/**
 * What becomes of an instance whose calls wait for their service: it is cancelled at `cancelTime`, or needs no action if
 * every wait ends without an operator. Otherwise empty.
 *
 * @param cancelTime - with its preposition
 */
export function waitNote(retries: readonly RetryInProgress[], cancelTime?: string): string {
  if (cancelTime && retries.some(({ waitingFor }) => waitingFor))
    return `Unless it has finished by then, it is cancelled ${cancelTime} (cancelAfterMs).`;
  const endByThemselves = retries.every(
    ({ waitingFor }) => waitingFor && (waitingFor.kind !== "pause" || waitingFor.until),
  );
  return endByThemselves
    ? "No action is needed: it continues by itself, and waiting uses no attempts."
    : "";
}

/** A retry as a clause: `charge failed (503), and attempt 3 is due at …`. */
export function retryClause(retry: RetryInProgress, when?: (time: Date) => string): string {
  const { items, error, progress, attempt, waitingFor } = retry;
  const next = nextAttemptText(retry, when);
  const before = progress === undefined ? "" : `${progressText(progress)}, `;
  const scope = items === undefined ? "" : ` for ${items} ${items === 1 ? "item" : "items"}`;
  if (waitingFor && attempt === 1)
    return `${before}${retriedName(retry)} has not been sent${scope}, and ${next}`;
  return `${before}${retriedName(retry)} failed${scope} (${error}), and ${next}`;
}
