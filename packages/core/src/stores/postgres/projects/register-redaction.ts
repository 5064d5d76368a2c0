import type { Project } from "../../../projects/define-project.ts";
import { redactionRulesOf } from "../../../projects/redaction-rules.ts";
import type { Sql } from "../sql.ts";

/** The `machine_id` of the project-wide rule. A real machine id is never empty. */
const PROJECT_WIDE = "";

/** Rules of removed machines are kept, because their instances still exist. */
const SET_RULES = `
  INSERT INTO sagascope.redaction_rule AS r (project, machine_id, settings)
  SELECT $1, n.machine_id, n.settings::json FROM unnest($2::text[], $3::text[]) AS n (machine_id, settings)
  ON CONFLICT (project, machine_id)
    DO UPDATE SET settings = excluded.settings, registered_at = clock_timestamp()
    WHERE r.settings::text <> excluded.settings::text`;

/**
 * Store a project's redaction rules, so that the console and CLI, which do not load the project, can apply them too.
 */
export async function registerRedaction(sql: Sql, project: Project): Promise<void> {
  const rules = redactionRulesOf(project);
  await sql.query("register redaction", SET_RULES, [
    project.name,
    rules.map(({ machineId = PROJECT_WIDE }) => machineId),
    rules.map(({ settings }) => JSON.stringify(settings)),
  ]);
}
