import type { FailedCall } from "../../../operations/failures/step-failure.ts";
import type { InstanceKey } from "../../../ports/engine-store.ts";
import { fittingSnapshots } from "../results/fitting-snapshots.ts";
import type { Sql } from "../sql.ts";

/** An instance that has ended in `failed` or `compensationFailed`. */
export interface FailedSaga extends InstanceKey {
  readonly revision: number;
  /** A cancelled saga is no failure, but it links its failed children to its parent. */
  readonly isCancelled: boolean;
  readonly snapshot: unknown;
  readonly calls: readonly FailedCall[];
  /** The child sagas of its failed calls, except for the items that it tolerated. */
  readonly children: readonly InstanceKey[];
}

const IS_FAILED_OR_CANCELLED =
  "i.status IN ('done', 'cancelled') AND i.states IN ('{failed}', '{compensationFailed}')";

/** The child that a call awaited. Other progress is not parsed, because it may hold a NUL, which PostgreSQL refuses. */
const childOf = (call: string): string =>
  `CASE WHEN strpos(${call}.progress::text, '"sagascopeChild"') > 0 THEN ${call}.progress -> 'sagascopeChild' END`;

/** A query for the {@link FailedSaga.children} of the row `parent`. */
const childrenOf = (parent: string): string => `
  SELECT child ->> 'machineId' AS "machineId", child ->> 'subject' AS subject
  FROM sagascope.effect e, LATERAL (SELECT ${childOf("e")} AS child) awaited
  WHERE e.machine_id = ${parent}.machine_id AND e.subject = ${parent}.subject AND e.status = 'failed' AND child IS NOT NULL
    AND EXISTS (SELECT FROM sagascope.effect step
                WHERE step.machine_id = e.machine_id AND step.subject = e.subject AND step.revision = e.revision
                  AND step.ref = split_part(e.ref, '[', 1) AND step.status = 'failed')`;

const READ_SAGAS = `
  SELECT i.machine_id AS "machineId", i.subject, i.revision, i.status = 'cancelled' AS "isCancelled", sagascope.whole(i.snapshot, true) AS snapshot,
         (SELECT coalesce(json_agg(c), '[]') FROM (
            SELECT DISTINCT ON (e.ref) e.ref, e.errors, item.errors AS "itemErrors", coalesce(item.child, ${childOf("e")}) AS child
            FROM sagascope.effect e LEFT JOIN LATERAL (
              SELECT item.errors, ${childOf("item")} AS child FROM sagascope.effect item
              WHERE e.items IS NOT NULL AND item.machine_id = e.machine_id AND item.subject = e.subject AND item.revision = e.revision
                AND item.status = 'failed' AND starts_with(item.ref, e.ref || '[')
              ORDER BY item.finished_at, item.id LIMIT 1) item ON true
            WHERE e.machine_id = i.machine_id AND e.subject = i.subject AND e.status = 'failed' AND e.ref NOT LIKE '%]'
            ORDER BY e.ref, e.revision DESC) c) AS calls,
         (SELECT coalesce(json_agg(c), '[]') FROM (${childrenOf("i")}) c) AS children
  FROM (SELECT DISTINCT * FROM unnest($1::text[], $2::text[])) AS k (machine_id, subject)
  JOIN sagascope.instance i USING (machine_id, subject) WHERE ${IS_FAILED_OR_CANCELLED}`;

/**
 * A recursive query, named `family`, of the sagas $1 and $2 and their failed or cancelled
 * {@link FailedSaga.children} at any depth. It has the key of each, and of its root.
 */
export const FAILED_FAMILY = `
  family (root_machine_id, root_subject, machine_id, subject) AS (
    SELECT k.*, k.* FROM unnest($1::text[], $2::text[]) AS k
    UNION
    SELECT p.root_machine_id, p.root_subject, i.machine_id, i.subject
    FROM family p, LATERAL (${childrenOf("p")}) c, sagascope.instance i
    WHERE i.machine_id = c."machineId" AND i.subject = c.subject AND ${IS_FAILED_OR_CANCELLED})`;

const COUNT_FITTING = `
  WITH RECURSIVE ${fittingSnapshots(`i.machine_id = ($1::text[])[n + 1] AND ${IS_FAILED_OR_CANCELLED}`)}
  SELECT max(n) AS count FROM fitting`;

/** How many of the leading keys {@link readFailedSagas} can read until it reaches `bytesMax`; at least one, if there is any. */
export async function countFittingSagas(
  sql: Sql,
  keys: readonly InstanceKey[],
  bytesMax: number,
): Promise<number> {
  if (keys.length <= 1) return keys.length;
  const [row] = await sql.query<{ count: number }>("read sizes of failed sagas", COUNT_FITTING, [
    keys.map(({ machineId }) => machineId),
    keys.map(({ subject }) => subject),
    bytesMax,
  ]);
  return row?.count ?? 1;
}

/** Read those of these instances that have failed or were cancelled. */
export async function readFailedSagas(
  sql: Sql,
  keys: readonly InstanceKey[],
): Promise<readonly FailedSaga[]> {
  if (keys.length === 0) return [];
  return sql.query<FailedSaga>("read failed sagas", READ_SAGAS, [
    keys.map(({ machineId }) => machineId),
    keys.map(({ subject }) => subject),
  ]);
}
