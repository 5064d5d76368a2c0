import { jsonFormOf } from "../../../brokers/json-mapping.ts";
import type { ProjectDefinition } from "../../../projects/project.ts";
import type { Sql } from "../sql.ts";
import type { Revision } from "./revisions.ts";

const ADD_PREFIXES = `
  UPDATE sagascope.project_revision SET subject_prefixes = ARRAY(SELECT DISTINCT unnest(subject_prefixes || $3::text[]))
  WHERE project = $1 AND hash = $2`;

const LIST_PREFIXES =
  "SELECT DISTINCT unnest(subject_prefixes) AS prefix FROM sagascope.project_revision";

/** Store the `subjectPrefix` of each intake and dead-letter source. Earlier ones are kept, because their events may be. */
export async function registerSubjectPrefixes(
  sql: Sql,
  { project, hash }: Revision,
  { intakes = [], deadLetterSources = [] }: ProjectDefinition,
): Promise<void> {
  const forms = intakes.map(({ decode }) => decode && jsonFormOf(decode));
  const prefixes = [...forms, ...deadLetterSources].flatMap((one) => one?.subjectPrefix || []);
  if (prefixes.length > 0)
    await sql.query("register subject prefixes", ADD_PREFIXES, [project, hash, prefixes]);
}

/** Every `subjectPrefix` that a project has declared. */
export async function listSubjectPrefixes(sql: Sql): Promise<readonly string[]> {
  const rows = await sql.query<{ readonly prefix: string }>("list subject prefixes", LIST_PREFIXES);
  return rows.map(({ prefix }) => prefix);
}
