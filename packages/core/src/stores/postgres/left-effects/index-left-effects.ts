import { readBytesOf } from "../../../kernel/in-flight-bytes.ts";
import type { InstanceKey } from "../../../ports/engine-store.ts";
import { hasKey, parentOfRow } from "../instances/family-sql.ts";
import { countFittingSagas } from "../saga-failures/read-failed-sagas.ts";
import type { SqlPool } from "../sql.ts";
import { readLeftEffects } from "./read-left-effects.ts";

/** Changes per batch, unless their snapshots are large. */
const BATCH = 100;

/** Newest first, so that today's sagas do not wait behind the backlog of an upgrade. Each comes with all its changes. */
const LIST_CHANGED = `
  SELECT k.machine_id AS "machineId", k.subject, (
    SELECT json_agg(c.no::text) FROM sagascope.left_effect_change c WHERE c.machine_id = k.machine_id AND c.subject = k.subject) AS changes
  FROM (
    SELECT machine_id, subject, max(no) AS no FROM (SELECT * FROM sagascope.left_effect_change ORDER BY no DESC LIMIT ${BATCH}) newest
    GROUP BY 1, 2) k
  ORDER BY k.no DESC`;

const TRY_LOCK = `SELECT pg_try_advisory_xact_lock(727073, 12) AS "isLocked"`;

/**
 * Takes the changes of the instances that are not being deleted, and deletes the outdated rows of those. An instance whose
 * changes are gone has been indexed by another worker, which may have read a later ledger. A parent's ledger contains its
 * children's, so it is indexed next.
 */
const TAKE_CHANGES = `
  WITH free AS MATERIALIZED (
    SELECT c.no, i.machine_id, i.subject, ${parentOfRow("i")} AS parent
    FROM sagascope.left_effect_change c JOIN sagascope.instance i USING (machine_id, subject)
    WHERE c.no = ANY ($1::bigint[]) FOR KEY SHARE OF i SKIP LOCKED
  ), taken AS (
    DELETE FROM sagascope.left_effect_change WHERE no IN (SELECT no FROM free)
  ), outdated AS (
    DELETE FROM sagascope.left_effect e USING free WHERE e.machine_id = free.machine_id AND e.subject = free.subject
  ), parents AS (
    INSERT INTO sagascope.left_effect_change (machine_id, subject)
    SELECT p.* FROM free CROSS JOIN LATERAL (
      SELECT machine_id, subject FROM sagascope.instance p
      WHERE ${hasKey("p", "free.parent")} AND p.status <> 'active' FOR KEY SHARE SKIP LOCKED) p
    RETURNING 1
  )
  SELECT DISTINCT machine_id AS "machineId", subject, EXISTS (SELECT FROM parents) AS "hasQueuedParents" FROM free`;

const INSERT_EFFECTS = `
  INSERT INTO sagascope.left_effect (machine_id, subject, step_machine_id, step, is_kept, ended_at)
  SELECT e.*, coalesce(i.finished_at, i.updated_at)
  FROM json_to_recordset($1::json) AS e (machine_id text, subject text, step_machine_id text, step text, is_kept boolean)
  JOIN sagascope.instance i USING (machine_id, subject)`;

type Changed = InstanceKey & { readonly changes: readonly string[] };
type Taken = InstanceKey & { readonly hasQueuedParents: boolean };

/**
 * Bring one batch of `sagascope.left_effect` up to date. This needs no project code, so any worker may run it at any time.
 *
 * @param bytesMax - the size of the snapshots that one statement reads
 * @returns whether another batch may be waiting
 */
export async function indexLeftEffects(
  pool: SqlPool,
  bytesMax: number = readBytesOf(),
): Promise<boolean> {
  const changed = await pool.query<Changed>("list changed rollbacks", LIST_CHANGED);
  if (changed.length === 0) return false;
  const fitting = changed.slice(0, await countFittingSagas(pool, changed, bytesMax));
  const effects = await readLeftEffects(pool, fitting);
  const changes = fitting.flatMap((one) => one.changes);
  return pool.transaction("index left effects", async (sql) => {
    const [lock] = await sql.query<{ isLocked: boolean }>("lock left effects", TRY_LOCK);
    if (!lock?.isLocked) return false;
    const taken = await sql.query<Taken>("take changed rollbacks", TAKE_CHANGES, [changes]);
    const own = effects.filter(({ machine_id, subject }) =>
      taken.some((one) => one.machineId === machine_id && one.subject === subject),
    );
    if (own.length > 0)
      await sql.query("store left effects", INSERT_EFFECTS, [JSON.stringify(own)]);
    const isCut = fitting.length < changed.length || changes.length >= BATCH;
    return taken[0] !== undefined && (isCut || taken[0].hasQueuedParents);
  });
}
