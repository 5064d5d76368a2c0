import { WORKER_DIED } from "../../ports/worker-died.ts";

/**
 * SQL that appends a crash to the errors of work that was running in isolation when its worker died.
 *
 * @param attempt - the number of that attempt
 */
export function withDeath(row: string, what: "delivery" | "call", attempt: string): string {
  return `(${row}.errors::jsonb || jsonb_build_object(
        'name', '${WORKER_DIED}', 'message', 'the worker crashed while processing this ${what} in isolation',
        'at', to_char(clock_timestamp() AT TIME ZONE 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'),
        'attempt', ${attempt}))::json`;
}
