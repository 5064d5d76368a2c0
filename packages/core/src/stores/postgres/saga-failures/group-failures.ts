import { groupFailure } from "../../../operations/failures/failure-group.ts";
import { type FailedCall, rootFailureIn } from "../../../operations/failures/step-failure.ts";
import { readDisplayRedaction } from "../projects/read-redaction.ts";
import type { Sql } from "../sql.ts";

/** Failed sagas grouped per batch; limited because each snapshot is read into memory. */
const BATCH = 200;

/**
 * Lists ungrouped failures newest first, so that failures from a current outage do not wait behind the backlog left by
 * an upgrade.
 */
const LIST_UNGROUPED = `
  SELECT f.machine_id AS "machineId", f.subject, f.revision, i.snapshot,
         (SELECT coalesce(json_agg(c), '[]') FROM (
            SELECT DISTINCT ON (e.ref) e.ref, e.errors, (
              SELECT item.errors FROM sagascope.effect item
              WHERE e.items IS NOT NULL AND item.machine_id = e.machine_id AND item.subject = e.subject AND item.revision = e.revision
                AND item.status = 'failed' AND starts_with(item.ref, e.ref || '[')
              ORDER BY item.finished_at, item.id LIMIT 1) AS "itemErrors"
            FROM sagascope.effect e
            WHERE e.machine_id = f.machine_id AND e.subject = f.subject AND e.status = 'failed' AND e.ref NOT LIKE '%]'
            ORDER BY e.ref, e.revision DESC) c) AS calls
  FROM (SELECT * FROM sagascope.saga_failure WHERE fingerprint IS NULL ORDER BY fingerprint DESC, failed_at DESC LIMIT ${BATCH}) f
  JOIN sagascope.instance i USING (machine_id, subject)`;

/**
 * Stores each failure's group. Locked rows are skipped, so that the statement cannot deadlock with a commit or a purge.
 * A row that is given no fingerprint does not belong to a saga.
 */
const WRITE_GROUPS = `
  WITH free AS MATERIALIZED (
    SELECT g.* FROM unnest($1::text[], $2::text[], $3::int[], $4::text[], $5::text[], $6::text[], $7::text[])
      AS g (machine_id, subject, revision, fingerprint, step, reason, error)
    JOIN sagascope.saga_failure f USING (machine_id, subject, revision)
    WHERE f.fingerprint IS NULL FOR UPDATE OF f SKIP LOCKED
  ), grouped AS (
    UPDATE sagascope.saga_failure f SET fingerprint = g.fingerprint, step = g.step, reason = g.reason, error = g.error
    FROM free g WHERE f.machine_id = g.machine_id AND f.subject = g.subject AND g.fingerprint IS NOT NULL
  ), others AS (
    DELETE FROM sagascope.saga_failure f
    USING free g WHERE f.machine_id = g.machine_id AND f.subject = g.subject AND g.fingerprint IS NULL
  )
  SELECT count(*)::int AS count FROM free`;

interface Row {
  readonly machineId: string;
  readonly subject: string;
  readonly revision: number;
  readonly snapshot: unknown;
  readonly calls: readonly FailedCall[];
}

/**
 * Assign one batch of failed sagas to their groups. This needs no project code, so any worker may run it at any time.
 *
 * @returns whether another batch may be waiting
 */
export async function groupFailures(sql: Sql): Promise<boolean> {
  const rows = await sql.query<Row>("list ungrouped failures", LIST_UNGROUPED);
  if (rows.length === 0) return false;
  const redaction = await readDisplayRedaction(sql);
  const groups = rows.map(({ machineId, snapshot, calls }) => {
    const failure = rootFailureIn(snapshot, calls);
    const mask = (text: string) => redaction.of(machineId).redactErrorText(text, snapshot);
    return failure && groupFailure(machineId, failure, mask);
  });
  const [written] = await sql.query<{ count: number }>("group failures", WRITE_GROUPS, [
    rows.map(({ machineId }) => machineId),
    rows.map(({ subject }) => subject),
    rows.map(({ revision }) => revision),
    ...(["fingerprint", "step", "reason", "error"] as const).map((column) =>
      groups.map((group) => group?.[column].replaceAll("\0", "") ?? null),
    ),
  ]);
  return rows.length === BATCH && (written?.count ?? 0) > 0;
}
