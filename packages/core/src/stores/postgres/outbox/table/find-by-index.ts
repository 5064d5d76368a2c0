import type { Statement } from "../../statement.ts";

/**
 * Runs before a claim, in its transaction. An outbox table is nearly empty most of the time and full when it matters,
 * and a plan made for one state is disastrous in the other. So plans are not cached, and sequential scans are disabled.
 */
export const FIND_BY_INDEX: Statement = {
  operation: "prepare to claim messages",
  text: `SELECT set_config('plan_cache_mode', 'force_custom_plan', true) AS row,
    set_config('enable_seqscan', 'off', true), set_config('enable_bitmapscan', 'off', true),
    set_config('enable_hashjoin', 'off', true), set_config('enable_mergejoin', 'off', true), set_config('jit', 'off', true)`,
  values: [],
};
