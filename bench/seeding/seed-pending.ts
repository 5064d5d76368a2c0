import type pg from "pg";

const COPIES = "generate_series(1, $1::int) n, concat('debit-', n) AS name";

const INSTANCES = `
  INSERT INTO sagascope.instance (machine_id, subject, project, chart_id, revision, status, phase, states, snapshot, correlation_id)
  SELECT machine_id, name, project, chart_id, revision, status, phase, states, snapshot, name
  FROM sagascope.instance, ${COPIES} WHERE subject = 'model'`;

const CALLS = `
  INSERT INTO sagascope.effect
    (project, shard, machine_id, subject, revision, ref, kind, src, call, idempotency_key, cause_event_id, cause_depth, status,
     progress, notes, created_at, started_at, accepted_at, pending_until, due_at)
  SELECT project, sagascope.shard_of(name), machine_id, name, revision, ref, kind, src, call, replace(idempotency_key, 'model', name),
         cause_event_id, cause_depth, status, progress, notes, since, since, since, pending_until, pending_until
  FROM (SELECT *, now() - interval '1 day' AS since FROM sagascope.effect WHERE subject = 'model') model, ${COPIES}`;

/** The worker of a trial must not find the lookups that became due while none was running. */
const SPREAD_LOOKUPS = `
  UPDATE sagascope.effect SET due_at = clock_timestamp() + random() * interval '1 hour'
  WHERE accepted_at IS NOT NULL AND status = 'pending' AND subject <> 'model'`;

/** Copy the saga `model`, whose call is pending. The copies were accepted a day ago, so each is asked about once an hour. */
export async function seedPending(pool: pg.Pool, count: number): Promise<void> {
  await pool.query(INSTANCES, [count]);
  await pool.query(CALLS, [count]);
}

/** Spread the next lookups of the pending calls evenly over an hour. */
export async function spreadLookups(pool: pg.Pool): Promise<void> {
  await pool.query(SPREAD_LOOKUPS);
  await pool.query("VACUUM ANALYZE sagascope.effect");
  await pool.query("CHECKPOINT");
}
