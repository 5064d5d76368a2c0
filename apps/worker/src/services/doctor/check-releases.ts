import { listWorkerReleases } from "@sagascope/core/internal";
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
