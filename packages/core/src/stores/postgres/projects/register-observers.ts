import type { Project } from "../../../projects/define-project.ts";
import type { Sql } from "../sql.ts";
import { toArrayLiteral } from "../statement.ts";

const DELETE_OBSERVERS = "DELETE FROM sagascope.observer WHERE project = $1";

/** $5 and $6 hold one array literal per observer, because a multidimensional array cannot have rows of different lengths. */
const INSERT_OBSERVERS = `
  INSERT INTO sagascope.observer (project, name, topic, source, types, final_types, compare_by)
  SELECT $1, o.name, o.topic, o.source, o.types::text[], o.final_types::text[], o.compare_by
  FROM unnest($2::text[], $3::text[], $4::text[], $5::text[], $6::text[], $7::text[])
    AS o (name, topic, source, types, final_types, compare_by)`;

/** Replace a project's stored observers, so that the console can name them. */
export async function registerObservers(
  sql: Sql,
  { name: project, observers }: Project,
): Promise<void> {
  await sql.query("delete observers", DELETE_OBSERVERS, [project]);
  if (observers.length === 0) return;
  await sql.query("register observers", INSERT_OBSERVERS, [
    project,
    observers.map(({ name }) => name),
    observers.map(({ topic }) => topic),
    observers.map(({ source }) => source ?? null),
    observers.map(({ types = [] }) => toArrayLiteral(types)),
    observers.map(({ finalTypes = [] }) => toArrayLiteral(finalTypes)),
    observers.map(({ compareBy }) => compareBy ?? null),
  ]);
}
