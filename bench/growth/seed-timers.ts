import type pg from "pg";

const INSTANCES = `
  INSERT INTO sagascope.instance (machine_id, subject, project, chart_id, revision, status, phase, states, snapshot, correlation_id)
  SELECT machine_id, subject, project, chart_id, 1, 'active', 'running', '{asleep}',
         '{"status":"active","value":"asleep","context":{},"children":{},"historyValue":{}}', subject
  FROM sagascope.machine, generate_series(1, $1::int) n, concat('sleeper-', lpad(n::text, 8, '0')) subject
  WHERE machine_id = 'sleeper'`;

const TIMERS = `
  INSERT INTO sagascope.timer
    (machine_id, subject, ref, project, shard, revision, event, label, state, cause_event_id, cause_depth, due_at)
  SELECT machine_id, subject, ref, project, sagascope.shard_of(subject), 1, ref, 'after.86400000', 'asleep', subject, 0,
         started_at + interval '1 day'
  FROM sagascope.instance, concat('xstate.after.86400000.sleeper.asleep') ref WHERE machine_id = 'sleeper'`;

/** Running instances, each with a timer that is due in a day. */
export async function seedTimers(pool: pg.Pool, count: number): Promise<void> {
  await pool.query(INSTANCES, [count]);
  await pool.query(TIMERS);
}
