import { attemptText, type Retry, retriedName } from "../../kernel/display-status.ts";
import { groupRefOf, progressText } from "../../ports/item-groups.ts";
import { COMPENSATION_PREFIX } from "../../sagas/saga-names.ts";
import { awaitedLimits } from "./awaited-limits.ts";
import type { CallFacts } from "./subject-facts.ts";

/** A retry as a clause: `charge failed (503), and attempt 3 is due at …`. */
export function retryClause(retry: Retry, calls: readonly CallFacts[]): string {
  const { step, isCompensation, items, error, attempt } = retry;
  const name = isCompensation ? COMPENSATION_PREFIX + step : step;
  const own = calls.filter(({ ref = "", src }) => groupRefOf(ref) === name || src === name);
  const limits = own.find((call) => call.waiting && (items === undefined || call.error))?.waiting;
  const next = limits
    ? `attempt ${attempt} is waiting for ${awaitedLimits(limits)}`
    : attemptText(retry);
  const progress = own.find((call) => call.items?.total !== undefined)?.items;
  const before = progress === undefined ? "" : `${progressText(progress)}, `;
  const scope = items === undefined ? "" : ` for ${items} ${items === 1 ? "item" : "items"}`;
  return `${before}${retriedName(retry)} failed${scope} (${error}), and ${next}`;
}
