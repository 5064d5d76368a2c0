import {
  countReleases,
  type ReportedRelease,
  type WorkerRelease,
} from "../../../operations/deploy/worker-releases.ts";
import type { Sql } from "../sql.ts";
import { workerIsAlive } from "./worker-is-alive.ts";

/** `release` is read by name, because `project check` may run before the migration that adds it. */
const LIST = `
  SELECT w.project, w.version, to_json(w) ->> 'release' AS release FROM sagascope.worker w
  WHERE ${workerIsAlive("statement_timestamp()")} AND w.project = coalesce($1, w.project)`;

/** The releases that the live workers run, of one project or of all. */
export async function listWorkerReleases(
  sql: Sql,
  project?: string,
): Promise<readonly WorkerRelease[]> {
  return countReleases(
    await sql.query<ReportedRelease>("list worker releases", LIST, [project ?? null]),
  );
}

/** The warnings about a project's outdated workers. The reader of a dry run adds them, because such a worker may have run it. */
export async function listReleaseWarnings(sql: Sql, project: string): Promise<readonly string[]> {
  return (await listWorkerReleases(sql, project)).flatMap(({ warning }) => warning ?? []);
}
