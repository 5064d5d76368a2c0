import type { Sql } from "../sql.ts";
import { judgeRepairs } from "../subjects/judge-repairs.ts";
import { type Judged, judgeRestarts, RECENT_SECONDS } from "./judge-restarts.ts";
import { judgeRetries } from "./judge-retries.ts";

type Judge = (sql: Sql, commandIds: readonly string[]) => Promise<readonly Judged[]>;

/** Judges commands by their sagas and families, as a single command is judged. */
function judgeByFamily(failed: string): Judge {
  const outcomes = { succeeded: "processed", failed, running: undefined };
  return async (sql, commandIds) => {
    const judged = await judgeRepairs(sql, commandIds);
    return judged.map(({ id, status, ageMs }) => ({
      id,
      outcome: outcomes[status],
      isRecent: ageMs < RECENT_SECONDS * 1_000,
    }));
  };
}

/** For each kind of job that waits for more than its commands: how the work of its processed commands has ended. */
export const JUDGES: Readonly<Partial<Record<string, Judge>>> = {
  restart: judgeRestarts,
  retry: judgeRetries,
  resume: judgeByFamily("failed_again"),
  undo: judgeByFamily("compensation_failed"),
};
