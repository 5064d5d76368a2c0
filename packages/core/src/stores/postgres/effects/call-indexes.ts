import { RANK } from "../../../kernel/priority.ts";
import { LARGE_QUEUE } from "../../../ports/call-limits.ts";
import { NOW } from "../now.ts";

// These expressions repeat the definitions of `effect_turn_idx` and `effect_priority_idx`. Each condition is written so that
// the planner uses no other index for it, and its index for no other statement, whatever the statistics.

export const IS_UNLIMITED = `CASE WHEN status = 'pending' THEN queue END IN ('', '${LARGE_QUEUE}')`;
export const KIND = `(queue || CASE WHEN leased_by IS NULL AND accepted_at IS NULL
  AND (attempts > 0 OR coalesce(brief_call, call::text) LIKE '%"earlierAttempts":%') THEN '/' || src ELSE '' END)`;

/** The group within which calls are ordered by priority: a limit's queue, or one machine and kind. */
export const GROUP = `(CASE WHEN queue IN ('', '${LARGE_QUEUE}') THEN machine_id || ' ' || ${KIND} ELSE queue END)`;

/** Whether a call of the project is pending, and has this rank stored. */
export const hasRankSql = (rank: number | string, project = "$3"): string =>
  `CASE WHEN status = 'pending' THEN priority END IS NOT NULL AND project = ${project} AND priority = ${rank}`;

/** Selects the claimable calls of one rank in a {@link GROUP}, earliest first. $3 is the project. */
export const callsOfRankSql = (
  rank: number | string,
  group: string,
  condition = "true",
): string => `
  SELECT id, due_at, priority FROM sagascope.effect
  WHERE ${hasRankSql(rank)} AND ${GROUP} = ${group} AND ${condition}
    AND due_at <= ${NOW} AND (leased_until IS NULL OR leased_until <= clock_timestamp())
  ORDER BY due_at`;

const anyCallOfRank = (rank: number, project: string): string =>
  `(SELECT true FROM sagascope.effect WHERE ${hasRankSql(rank, project)} ORDER BY ${GROUP} LIMIT 1) IS TRUE`;

/** The columns of `WaitingPriorities`, for a whole project. Without priorities, they probe an empty index. */
export const waitingPrioritiesSql = (project: string): string =>
  `${anyCallOfRank(RANK.high, project)} AS "hasHigh", ${anyCallOfRank(RANK.low, project)} AS "hasLow"`;
