import {
  countReleases,
  type ReportedRelease,
  type WorkerRelease,
} from "../../../operations/deploy/worker-releases.ts";
import type { Sql } from "../sql.ts";
import { workerIsAlive } from "./worker-is-alive.ts";

/** It is read by name, because `migrate` and `project check` may run before the migration that adds it. */
const RELEASE = "to_json(w) ->> 'release'";

/** A worker before 0.6.0 does not check the database's oldest release when it wakes, so it counts while it is connected. */
const IS_FROZEN = `${RELEASE} IS NULL AND w.stopped_at IS NULL AND EXISTS (
  SELECT FROM pg_stat_activity a WHERE a.pid = w.backend_pid AND a.backend_start = w.backend_start)`;

const LIST = `
  SELECT w.project, w.version, ${RELEASE} AS release FROM sagascope.worker w
  WHERE (${workerIsAlive("statement_timestamp()")} OR ${IS_FROZEN}) AND w.project = coalesce($1, w.project)`;

/** The releases that the live workers run, of one project or of all. */
export async function listWorkerReleases(
  sql: Sql,
  project?: string,
): Promise<readonly WorkerRelease[]> {
  return countReleases(
    await sql.query<ReportedRelease>("list worker releases", LIST, [project ?? null]),
  );
}
