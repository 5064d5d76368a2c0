import type { InputReport } from "../../../dead-letters/input-report.ts";
import type { Sql } from "../sql.ts";

/**
 * Stores a worker's report. A source row that another worker is updating is skipped, so that no report waits or
 * deadlocks; the next report updates it.
 */
const REPORT = `
  WITH reported AS (
    SELECT s.name, statement_timestamp() - r.read_ms * interval '1 ms' AS read_at,
           statement_timestamp() - r.caught_up_ms * interval '1 ms' AS caught_up_at
    FROM unnest($4::text[], $5::float8[], $6::float8[]) AS r (name, read_ms, caught_up_ms)
    JOIN sagascope.letter_source s ON s.project = $1 AND s.name = r.name
    FOR NO KEY UPDATE OF s SKIP LOCKED
  ), sources AS (
    UPDATE sagascope.letter_source s
    SET read_at = greatest(s.read_at, r.read_at), caught_up_at = greatest(s.caught_up_at, r.caught_up_at)
    FROM reported r WHERE s.project = $1 AND s.name = r.name
  )
  UPDATE sagascope.worker SET inputs = $3::json, inputs_at = statement_timestamp() WHERE id = $2`;

/** Replace a worker's report, and advance the times at which its sources were last read. */
export async function reportInputs(
  sql: Sql,
  { project, workerId }: { readonly project: string; readonly workerId: string },
  reports: readonly InputReport[],
): Promise<void> {
  const read = reports.filter(({ kind, state }) => kind === "source" && state === "reading");
  await sql.query("report inputs", REPORT, [
    project,
    workerId,
    JSON.stringify(reports),
    read.map(({ name }) => name),
    read.map(({ readAgoMs }) => readAgoMs ?? null),
    read.map(({ caughtUpAgoMs }) => caughtUpAgoMs ?? null),
  ]);
}
