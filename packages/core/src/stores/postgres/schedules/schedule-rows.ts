import { readShare } from "../../../kernel/share.ts";
import type { ScheduleFacts, SchedulePlan } from "../../../schedules/plan-runs.ts";
import type { ScheduleState } from "../../../schedules/schedule-state.ts";
import { insertEvents } from "../outbox/publish-events.ts";
import { STORED_SHARE } from "../shares/find-share.ts";
import type { Sql } from "../sql.ts";

const epochMs = (time: string): string => `floor(extract(epoch FROM ${time}) * 1000)::float8`;

/** Locks the schedules named in `$2` or, if it is null, the schedules that are due. */
const LOCK = `
  SELECT definition AS schedule, ${epochMs("next_at")} AS "nextAtMs", ${epochMs("floor_at")} AS "floorMs",
         is_paused AS "isPaused", last_subject AS "lastSubject", runs, skipped
  FROM sagascope.schedule
  WHERE project = $1 AND CASE WHEN $2::text[] IS NULL THEN next_at <= clock_timestamp() ELSE name = ANY ($2) END
  ORDER BY name FOR UPDATE`;

/**
 * Checks whether the last run is still active. Its instance and its pending start are checked in one statement, because
 * a worker deletes the start's delivery and creates the instance in one commit.
 */
export const runIsActive = (machine: string, subject: string): string => `(
  EXISTS (SELECT FROM sagascope.instance WHERE machine_id = ${machine} AND subject = ${subject} AND status = 'active')
  OR EXISTS (
    SELECT FROM sagascope.delivery WHERE hashtext(subject) = hashtext(${subject}) AND subject = ${subject} AND sink = ${machine}))`;

const FACTS = `SELECT ${epochMs("clock_timestamp()")} AS "nowMs", ${runIsActive("$1", "$2")} AS "isRunning", ${STORED_SHARE} AS share`;

const WRITE = `
  INSERT INTO sagascope.schedule (project, name, definition, next_at, floor_at, is_paused, last_subject, runs, skipped)
  VALUES ($1, $2, $3::json, $4::timestamptz, $5::timestamptz, $6, $7, $8::json, $9::json)
  ON CONFLICT (project, name) DO UPDATE
    SET definition = excluded.definition, next_at = excluded.next_at, floor_at = excluded.floor_at,
        is_paused = excluded.is_paused, last_subject = excluded.last_subject, runs = excluded.runs, skipped = excluded.skipped`;

type Row = Omit<ScheduleState, "nextAtMs" | "lastSubject"> & {
  readonly nextAtMs: number | null;
  readonly lastSubject: string | null;
};

/** Lock the named schedules until the transaction ends; without names, those that are due. */
export async function lockSchedules(
  sql: Sql,
  project: string,
  names?: readonly string[],
): Promise<readonly ScheduleState[]> {
  const rows = await sql.query<Row>("load schedules", LOCK, [project, names ?? null]);
  return rows.map((row) => ({
    ...row,
    nextAtMs: row.nextAtMs ?? undefined,
    lastSubject: row.lastSubject ?? undefined,
  }));
}

/**
 * Read the database's time and whether the last run is active. Call this after {@link lockSchedules}, so that it sees a
 * run that the previous lock holder started.
 */
export async function readScheduleFacts(
  sql: Sql,
  project: string,
  state?: ScheduleState,
): Promise<ScheduleFacts> {
  const target = state?.schedule.target ?? {};
  const [row] = await sql.query<
    Pick<ScheduleFacts, "nowMs" | "isRunning"> & { readonly share: string | null }
  >("read last run", FACTS, [
    "machine" in target ? target.machine : null,
    state?.lastSubject ?? null,
  ]);
  return {
    project,
    nowMs: row?.nowMs ?? 0,
    isRunning: row?.isRunning === true,
    share: readShare(row?.share),
  };
}

/** Store a state and publish its events, in the caller's transaction. */
export async function writeSchedule(
  sql: Sql,
  project: string,
  { state, events }: Pick<SchedulePlan, "state" | "events">,
): Promise<void> {
  const { schedule, nextAtMs, floorMs, isPaused, lastSubject, runs, skipped = {} } = state;
  await sql.query("write schedule", WRITE, [
    project,
    schedule.name,
    JSON.stringify(schedule),
    nextAtMs === undefined ? null : new Date(nextAtMs).toISOString(),
    new Date(floorMs).toISOString(),
    isPaused,
    lastSubject ?? null,
    JSON.stringify(runs),
    JSON.stringify(skipped),
  ]);
  await insertEvents(sql, events, "received");
}
