import type { Project } from "../../../projects/define-project.ts";
import type { Sql } from "../sql.ts";

const REPLACE_SOURCES = `
  WITH removed AS (DELETE FROM sagascope.letter_source WHERE project = $1 AND name <> ALL ($2::text[]))
  INSERT INTO sagascope.letter_source (project, name) SELECT $1, unnest($2::text[]) ON CONFLICT DO NOTHING`;

const LIST_SOURCES = "SELECT DISTINCT name FROM sagascope.letter_source ORDER BY name";

/** Replace the stored names of a project's dead-letter sources. */
export async function registerLetterSources(sql: Sql, project: Project): Promise<void> {
  const names = (project.deadLetterSources ?? []).map(({ name }) => name);
  await sql.query("register dead-letter sources", REPLACE_SOURCES, [project.name, names]);
}

/** The names of the dead-letter sources that projects declare, sorted. */
export async function listLetterSources(sql: Sql): Promise<readonly string[]> {
  const rows = await sql.query<{ name: string }>("list dead-letter sources", LIST_SOURCES);
  return rows.map(({ name }) => name);
}
