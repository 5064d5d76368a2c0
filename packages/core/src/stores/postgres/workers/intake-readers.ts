// An intake's reader is a setting that names a worker, and lasts as long as that worker's own lease.
import type { ReaderClaim } from "../../../brokers/reader-lease.ts";
import type { Sql } from "../sql.ts";

const isRunning = (id: string): string =>
  `EXISTS (SELECT FROM sagascope.worker w WHERE w.id = ${id} AND w.stopped_at IS NULL)`;
const IS_KEPT = `(s.value ->> 'worker' = $2 OR ${isRunning("s.value ->> 'worker'")}) IS TRUE`;
const readerJson = (followsLostReader: boolean): string =>
  `json_build_object('worker', $2::text, 'followsLostReader', ${followsLostReader})`;

/** It writes and locks nothing unless the reader changes. A row that is still there was left by a lost reader. */
const CLAIM = `
  WITH kept AS (
    SELECT value FROM sagascope.setting s WHERE key = $1 AND ${IS_KEPT}
  ), taken AS (
    INSERT INTO sagascope.setting AS s (key, value)
    SELECT $1, ${readerJson(false)} WHERE NOT EXISTS (SELECT FROM kept) AND ${isRunning("$2")}
    ON CONFLICT (key) DO UPDATE SET value = ${readerJson(true)}, updated_at = excluded.updated_at WHERE NOT ${IS_KEPT}
    RETURNING value
  )
  SELECT (value ->> 'followsLostReader')::boolean AS "followsLostReader"
  FROM (TABLE kept UNION ALL TABLE taken) reader WHERE value ->> 'worker' = $2`;

const OWN = "key = $1 AND value ->> 'worker' = $2";
const RELEASE = `DELETE FROM sagascope.setting WHERE ${OWN}`;
const ABANDON = `UPDATE sagascope.setting SET value = '{}' WHERE ${OWN}`;

/** See `IntakeStore.readers`. */
export function postgresIntakeReaders(
  sql: Sql,
  { project, workerId }: { readonly project: string; readonly workerId: string },
) {
  const valuesOf = (intake: string) => [`intake-reader.${project} ${intake}`, workerId];
  return {
    async claim(intake: string): Promise<ReaderClaim | undefined> {
      return (await sql.query<ReaderClaim>("claim intake", CLAIM, valuesOf(intake)))[0];
    },
    async release(intake: string, isSettled: boolean): Promise<void> {
      await sql.query("release intake", isSettled ? RELEASE : ABANDON, valuesOf(intake));
    },
  };
}
