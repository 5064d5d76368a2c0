import { isReleaseBefore, KEY_TAG_RELEASE, listWorkerReleases } from "@sagascope/core/internal";
import { plural } from "@sagascope/core/internal/words";
import type { Sql } from "@sagascope/core/postgres";
import { type Finding, ok, warning } from "./finding.ts";

/** List the releases of the live workers, and warn of those that may not run beside this one. */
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

/** Suggest the switch that tags new idempotency keys, if an upgraded database has not made it. */
export async function checkOldestRelease(sql: Sql): Promise<readonly Finding[]> {
  const [oldest] = await sql.query<{ release: string }>(
    "read the oldest release",
    "SELECT release FROM sagascope.oldest_release",
  );
  if (oldest === undefined || !isReleaseBefore(oldest.release, KEY_TAG_RELEASE)) return [];
  return [
    warning(
      "oldest release",
      `the database still allows releases before ${KEY_TAG_RELEASE}, so idempotency keys have no tag: another database, or a subject that is used again, can send the same key`,
      `once every worker, console and client is upgraded, run 'sagascope migrate --require ${KEY_TAG_RELEASE}', and then take a new backup; it cannot be undone`,
    ),
  ];
}
