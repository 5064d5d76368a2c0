import type { Schedule } from "../../../projects/schedule.ts";
import { localTime, type ScheduleRun } from "../../../schedules/schedule-state.ts";
import type { Sql } from "../sql.ts";

const LIST = `
  SELECT project, definition, is_paused AS "isPaused", next_at AS "nextAt", clock_timestamp() AS now, runs
  FROM sagascope.schedule WHERE next_at IS NOT NULL ORDER BY project, name`;

/** A schedule with its next and last runs. Its input is left out, because it is not masked. */
export interface ScheduleView extends Omit<Schedule, "input"> {
  readonly project: string;
  readonly isPaused: boolean;
  readonly nextAt: Date;
  /** The same time, in the schedule's time zone. */
  readonly nextLocal: string;
  /** The database's time, which decides when it is due. */
  readonly now: Date;
  /** Newest first. */
  readonly runs: readonly ScheduleRun[];
}

type Row = Omit<ScheduleView, keyof Schedule | "nextLocal"> & { readonly definition: Schedule };

/** The schedules that the projects declare. */
export async function listSchedules(sql: Sql): Promise<readonly ScheduleView[]> {
  const rows = await sql.query<Row>("list schedules", LIST);
  return rows.map(({ definition: { input: _input, ...schedule }, ...row }) => ({
    ...schedule,
    ...row,
    nextLocal: localTime(row.nextAt.getTime(), schedule.timeZone),
  }));
}
