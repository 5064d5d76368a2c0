import type pg from "pg";

/** A column's text with the names of its copy. */
export function renamed(column: string): string {
  return `replace(replace(${column}::text, model, name), 'Acme', customer)`;
}

/**
 * Copy the models' rows of a table, with each copy's names and times in every column that `overrides` lacks.
 *
 * @param copies - a query for each copy's `n`, `name`, `model`, `customer` and `age`, with `count` as $1
 */
export async function copyRows(
  pool: pg.Pool,
  table: string,
  { copies, count }: { readonly copies: string; readonly count: number },
  condition = "true",
  overrides: Readonly<Record<string, string>> = {},
): Promise<void> {
  const { rows } = await pool.query<{ name: string; type: string }>(
    `SELECT column_name AS name, udt_name AS type FROM information_schema.columns
     WHERE table_schema = 'sagascope' AND table_name = $1 AND is_generated = 'NEVER'`,
    [table],
  );
  const values = rows.map(({ name, type }) => {
    if (name in overrides) return overrides[name];
    if (type === "timestamptz") return `${name} - age`;
    return type === "text" || type === "json" ? `${renamed(name)}::${type}` : name;
  });
  await pool.query(
    `WITH models AS MATERIALIZED (SELECT * FROM sagascope.${table} WHERE subject LIKE '%model-%')
     INSERT INTO sagascope.${table} (${rows.map(({ name }) => name)}) OVERRIDING SYSTEM VALUE
     SELECT ${values} FROM (${copies} OFFSET 0) copies
     CROSS JOIN LATERAL (SELECT * FROM models WHERE strpos(subject, model) > 0 AND (${condition}) OFFSET 0) own`,
    [count],
  );
}
