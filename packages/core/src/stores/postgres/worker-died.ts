import { CALL_INTERRUPTED, WORKER_DIED } from "../../ports/errors.ts";

const NOW_TEXT = `to_char(clock_timestamp() AT TIME ZONE 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"')`;

/**
 * SQL that appends a crash to the errors of work that was running in isolation when its worker died.
 *
 * @param attempt - the number of that attempt
 */
export function withDeath(row: string, what: "delivery" | "call", attempt: string): string {
  return `(${row}.errors::jsonb || jsonb_build_object(
        'name', '${WORKER_DIED}', 'message', 'the worker crashed or blocked its event loop past the lease while processing this ${what} in isolation',
        'at', ${NOW_TEXT},
        'attempt', ${attempt}))::json`;
}

/**
 * SQL for the errors of a call that is released without counting a crash, although it may have been sent. A call with
 * an earlier crash needs no such record, because its outcome is unknown already.
 */
export function withInterruption(row: string): string {
  return `CASE WHEN ${row}.deaths > 0 THEN ${row}.errors ELSE (${row}.errors::jsonb || (
        $error$${JSON.stringify(CALL_INTERRUPTED)}$error$::jsonb ||
        jsonb_build_object('at', ${NOW_TEXT}, 'attempt', ${row}.attempts, 'source', ${row}.src)))::json END`;
}
