import { type ShownStatus, STATUS_RULES, type StatusRule } from "../../../kernel/display-status.ts";
import { HAS_INDEXED_EFFECT, hasLeftEffectSql } from "../left-effects/left-effect-sql.ts";
import { RETRYING_WORK } from "../retries/retry-sql.ts";
import {
  awaitsDeadEvent,
  hasUnusedPayment,
  IS_HELD,
  isInDoubtSql,
  isOverdue,
  isStuck,
  isTerminated,
} from "./display-status-sql.ts";
import { needsDecision, stopSql } from "./stop-sql.ts";

/**
 * The `shownStatus` of a row `i` of `sagascope.instance`. Every page, list, count and metric gets it from this expression.
 *
 * @param traits - a `jsonb` expression for the result of `readChartTraits`
 * @param unindexed - a `jsonb` expression for the result of `readUnindexedEffects`. Without it, `effect_remains` is based on
 *   the `left_effect` index alone, which can lag: see `withLatestEffects`.
 */
export function shownStatusSql(traits: string, unindexed?: string): string {
  const whileActive = firstOf(STATUS_RULES.whileActive, {
    held: IS_HELD,
    failed: "i.phase = 'failed'",
    stuck: `(${isStuck(traits)}) OR (${awaitsDeadEvent(traits)})`,
    overdue: isOverdue(traits),
    retrying: `EXISTS (SELECT FROM (${RETRYING_WORK}) r WHERE r.machine_id = i.machine_id AND r.subject = i.subject OFFSET 0)`,
    compensating: "i.phase = 'compensating'",
  });
  const afterEnd = firstOf(STATUS_RULES.afterEnd, endConditions(traits, unindexed));
  return `(CASE WHEN i.status = 'active' THEN coalesce(${stopSql(traits)}, ${whileActive}) ELSE ${afterEnd} END)`;
}

/**
 * The status that a finished instance would have without its open dead letters and its children. It changes only with the
 * instance and its indexed effects, so it can be tallied. Only the instances of `UNDECIDED_KEYS` have another status.
 */
export function statusApartFromDoubtSql(traits: string): string {
  const noDoubt = { in_doubt: "false", needs_decision: "false", outcome_unknown: "false" };
  return firstOf(STATUS_RULES.afterEnd, { ...endConditions(traits), ...noDoubt });
}

function endConditions(
  traits: string,
  unindexed?: string,
): Record<(typeof STATUS_RULES.afterEnd.order)[number], string> {
  return {
    in_doubt: `i.phase = 'completed' AND ${isInDoubtSql(traits)}`,
    completed: "i.phase = 'completed'",
    failed: "i.phase = 'failed'",
    terminated: isTerminated(traits),
    needs_decision: `coalesce(${needsDecision(traits)}, ${hasUnusedPayment(traits)})`,
    outcome_unknown: isInDoubtSql(traits),
    effect_remains: unindexed ? hasLeftEffectSql(unindexed) : HAS_INDEXED_EFFECT,
    cancelled: "i.status = 'cancelled'",
  };
}

function firstOf<Tested extends ShownStatus>(
  { order, otherwise }: StatusRule<Tested>,
  conditions: Readonly<Record<Tested, string>>,
): string {
  const branches = order.map((status) => `WHEN ${conditions[status]} THEN '${status}'`);
  return `CASE ${branches.join("\n")} ELSE '${otherwise}' END`;
}
