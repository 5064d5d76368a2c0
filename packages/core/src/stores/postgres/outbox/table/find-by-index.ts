import type { Statement } from "../../statement.ts";

/**
 * Planner settings, applied before a claim in the same transaction. An outbox table is usually nearly empty but very
 * large during a backlog, and a plan made for one size is disastrous for the other. So plans are not cached, and
 * sequential scans are disabled.
 */
export const FIND_BY_INDEX: Statement = {
  operation: "prepare to claim messages",
  text: `SELECT set_config('plan_cache_mode', 'force_custom_plan', true) AS row,
    set_config('enable_seqscan', 'off', true), set_config('enable_bitmapscan', 'off', true),
    set_config('enable_hashjoin', 'off', true), set_config('enable_mergejoin', 'off', true), set_config('jit', 'off', true)`,
  values: [],
};
