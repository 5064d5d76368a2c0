import { readShare } from "../../../kernel/share.ts";
import type { Schedule } from "../../../projects/schedule.ts";
import { RUN_SUFFIX, type ScheduleFacts, type SchedulePlan } from "../../../schedules/plan-runs.ts";
import type { ScheduleState } from "../../../schedules/schedule-state.ts";
import { escapedJson } from "../escaped-json.ts";
import { insertEvents } from "../outbox/publish-events.ts";
import { STORED_SHARE } from "../shares/find-share.ts";
import type { Sql } from "../sql.ts";

const epochMs = (time: string): string => `floor(extract(epoch FROM ${time}) * 1000)::float8`;

/** When a schedule next has work. Replayed occurrences are due at once. */
export const DUE_AT =
  "CASE WHEN catch_up IS NULL OR is_paused OR next_at IS NULL THEN next_at ELSE to_timestamp(0) END";

/** Every caller locks in the same order, to avoid deadlocks. */
const LOCK = `
  SELECT definition, ${epochMs("next_at")} AS "nextAtMs", ${epochMs("floor_at")} AS "floorMs",
         is_paused AS "isPaused", last_subject AS "lastSubject", runs, skipped, coalesce(catch_up, '[]') AS "catchUp"
  FROM sagascope.schedule
  WHERE project = $1 AND (NOT $2::boolean OR ${DUE_AT} <= clock_timestamp()) AND name = coalesce($3::text, name)
  ORDER BY name FOR UPDATE`;

/**
 * The subject of an active run of the schedule `s`, unless it allows overlap. Instances and pending starts are read in one
 * statement, because a worker deletes the start's delivery and creates the instance in one commit. The recent runs name
 * the machines that the schedule started before a deploy. The subjects between `name-` and `name.` are those that start
 * with the former, in a form that can use an index.
 */
export const ACTIVE_RUN_SQL = `(
  WITH recent (machine, subject) AS (
    SELECT ${escapedJson("s.definition")} #>> '{target,machine}', s.last_subject
    UNION ALL
    SELECT entry ->> 'machine', entry ->> 'subject' FROM json_array_elements(s.runs) entry)
  SELECT min(subject) FROM (
    SELECT i.subject FROM sagascope.instance i
    WHERE i.machine_id = ANY (ARRAY(SELECT DISTINCT machine FROM recent)) AND i.status = 'active'
      AND i.subject ~>=~ (s.name || '-') AND i.subject ~<~ (s.name || '.')
      AND substr(i.subject, length(s.name) + 1) ~ $re$${RUN_SUFFIX.source}$re$
    UNION ALL
    SELECT d.subject FROM sagascope.delivery d
    WHERE hashtext(d.subject) = ANY (ARRAY(SELECT hashtext(subject) FROM recent))
      AND (d.sink, d.subject) IN (SELECT machine, subject FROM recent)
  ) active
  WHERE ${escapedJson("s.definition")} ->> 'overlap' <> 'allow')`;

const FACTS = `
  SELECT ${epochMs("clock_timestamp()")} AS "nowMs", ${STORED_SHARE} AS share,
         (SELECT ${ACTIVE_RUN_SQL} FROM sagascope.schedule s WHERE s.project = $1 AND s.name = $2) AS "activeRun"`;

const WRITE = `
  INSERT INTO sagascope.schedule (project, name, definition, next_at, floor_at, is_paused, last_subject, runs, skipped, catch_up)
  VALUES ($1, $2, $3::json, $4::timestamptz, $5::timestamptz, $6, $7, $8::json, $9::json, $10::json)
  ON CONFLICT (project, name) DO UPDATE
    SET definition = excluded.definition, next_at = excluded.next_at, floor_at = excluded.floor_at,
        is_paused = excluded.is_paused, last_subject = excluded.last_subject, runs = excluded.runs, skipped = excluded.skipped,
        catch_up = excluded.catch_up`;

/** The column `definition`. */
export type StoredDefinition = Schedule & Pick<ScheduleState, "replaced">;

type Row = Omit<ScheduleState, "schedule" | "replaced" | "nextAtMs" | "lastSubject"> & {
  readonly definition: StoredDefinition;
  readonly nextAtMs: number | null;
  readonly lastSubject: string | null;
};

/** Lock some of a project's schedules until the transaction ends. */
export async function lockSchedules(
  sql: Sql,
  project: string,
  which: "all" | "due" | { readonly name: string },
): Promise<readonly ScheduleState[]> {
  const name = typeof which === "string" ? null : which.name;
  const rows = await sql.query<Row>("load schedules", LOCK, [project, which === "due", name]);
  return rows.map(({ definition: { replaced, ...schedule }, ...row }) => ({
    ...row,
    schedule,
    replaced,
    nextAtMs: row.nextAtMs ?? undefined,
    lastSubject: row.lastSubject ?? undefined,
  }));
}

/**
 * Read the database's time and the named schedule's active run. Call this after {@link lockSchedules}, so that it sees a
 * run that the previous lock holder started.
 */
export async function readScheduleFacts(
  sql: Sql,
  project: string,
  name?: string,
): Promise<ScheduleFacts> {
  const [row] = await sql.query<{
    readonly nowMs: number;
    readonly activeRun: string | null;
    readonly share: string | null;
  }>("read last run", FACTS, [project, name ?? null]);
  return {
    project,
    nowMs: row?.nowMs ?? 0,
    activeRun: row?.activeRun ?? undefined,
    share: readShare(row?.share),
  };
}

/** Store a state and publish its events, in the caller's transaction. */
export async function writeSchedule(
  sql: Sql,
  project: string,
  { state, events }: Pick<SchedulePlan, "state" | "events">,
): Promise<void> {
  const {
    schedule,
    replaced = [],
    nextAtMs,
    floorMs,
    isPaused,
    lastSubject,
    runs,
    skipped = {},
    catchUp = [],
  } = state;
  await sql.query("write schedule", WRITE, [
    project,
    schedule.name,
    JSON.stringify(replaced.length === 0 ? schedule : { ...schedule, replaced }),
    nextAtMs === undefined ? null : new Date(nextAtMs).toISOString(),
    new Date(floorMs).toISOString(),
    isPaused,
    lastSubject ?? null,
    JSON.stringify(runs),
    JSON.stringify(skipped),
    catchUp.length === 0 ? null : JSON.stringify(catchUp),
  ]);
  await insertEvents(sql, events, "received");
}
