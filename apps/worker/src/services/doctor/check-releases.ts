import { isReleaseBefore, listWorkerReleases, REFERENCES_RELEASE } from "@sagascope/core/internal";
import type { Sql } from "@sagascope/core/postgres";
import { plural } from "../plural.ts";
import { type Finding, ok, warning } from "./finding.ts";

/** List the releases of the live workers, and warn of those that ignore newer features. */
export async function checkReleases(sql: Sql): Promise<readonly Finding[]> {
  const releases = await listWorkerReleases(sql);
  if (releases.length === 0) return [];
  const what = "worker releases";
  const listed = releases.map(
    ({ project, release, workers }) => `${release} (${plural(workers, "worker")} of '${project}')`,
  );
  return [
    ok(what, listed.join(", ")),
    ...releases.flatMap((one) =>
      one.warning === undefined
        ? []
        : warning(what, one.warning, "finish the upgrade; 'sagascope workers list' lists them"),
    ),
  ];
}

/** Suggest the switch that stores each result once, if an upgraded database has not made it. */
export async function checkOldestRelease(sql: Sql): Promise<readonly Finding[]> {
  const [oldest] = await sql.query<{ release: string }>(
    "read the oldest release",
    "SELECT release FROM sagascope.oldest_release",
  );
  if (oldest === undefined || !isReleaseBefore(oldest.release, REFERENCES_RELEASE)) return [];
  return [
    warning(
      "oldest release",
      `the database still allows releases before ${REFERENCES_RELEASE}, so each step of a saga copies all earlier results`,
      `once every worker, console and client is upgraded, run 'sagascope migrate --require ${REFERENCES_RELEASE}'; it cannot be undone`,
    ),
  ];
}
