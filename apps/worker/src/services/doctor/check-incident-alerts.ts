import { readIncidentCoverage } from "@sagascope/core/internal";
import type { Sql } from "@sagascope/core/postgres";
import { type Finding, ok, warning } from "./finding.ts";

const WHAT = "incident alerts";

/** Only a warning, because the deployment may be monitored in another way. */
export async function checkIncidentAlerts(sql: Sql): Promise<Finding> {
  const coverage = await readIncidentCoverage(sql);
  if (coverage === "all") return ok(WHAT, "a rule sends incidents to a channel");
  if (coverage.length > 0)
    return ok(WHAT, `only the incidents of ${coverage.join(", ")} are sent to a channel`);
  return warning(
    WHAT,
    "nobody would be notified of an incident",
    "in the console, create a channel under Settings, or add one to a rule with the signal Incidents",
  );
}
