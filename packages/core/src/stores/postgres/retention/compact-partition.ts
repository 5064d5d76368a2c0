import type { Sql } from "../sql.ts";
import { tableExists } from "./drop-partition.ts";
import { isPublished } from "./is-published.ts";
import { PARTITIONED, type Partitioned } from "./needed.ts";
import { forgetSweeps } from "./sweep-progress.ts";

const DEFINITION = `
  SELECT pg_get_expr(relpartbound, oid) AS bounds, pg_get_partition_constraintdef(oid) AS condition
  FROM pg_class WHERE oid = $1::regclass`;

/** The copy's indexes get the names that the server gives those of a new partition. */
const INDEXES = `
  SELECT indexrelid::regclass::text AS "from", quote_ident(replace(c.relname, $2, $3)) AS "to"
  FROM pg_index JOIN pg_class c ON c.oid = indexrelid WHERE indrelid = $1::regclass AND starts_with(c.relname, $2)`;

const COPY = "compacted";

/**
 * Replace a partition with a copy of all its rows. An old partition gets no new rows, so the space of deleted ones
 * would otherwise never be used again. A published partition is left as it is.
 *
 * Readers and publishers wait only while the two are swapped. The copy's constraint spares the server a scan then.
 */
export async function compactPartition(sql: Sql, what: Partitioned, name: string): Promise<void> {
  if (!(await tableExists(sql, name)) || (await isPublished(sql, what, name))) return;
  const parent = `sagascope.${PARTITIONED[what].table}`;
  const [leaf, copy] = [`sagascope.${name}`, `sagascope.${COPY}`];
  const run = (text: string) => sql.query("compact partition", text);
  await run(`LOCK TABLE ONLY ${leaf} IN SHARE MODE`);
  const [definition] = await sql.query<{ bounds: string; condition: string }>(
    "read partition bounds",
    DEFINITION,
    [leaf],
  );
  if (definition === undefined) return;
  for (const text of [
    `CREATE TABLE ${copy} (LIKE ${parent} INCLUDING ALL, CONSTRAINT in_bounds CHECK (${definition.condition}))`,
    `INSERT INTO ${copy} SELECT * FROM ${leaf}`,
    `ANALYZE ${copy}`,
    `ALTER TABLE ${parent} DETACH PARTITION ${leaf}`,
    `DROP TABLE ${leaf}`,
    `ALTER TABLE ${copy} RENAME TO ${name}`,
    `ALTER TABLE ${parent} ATTACH PARTITION ${leaf} ${definition.bounds}`,
    `ALTER TABLE ${leaf} DROP CONSTRAINT in_bounds`,
    "SELECT sagascope.transfer_partitions()",
  ]) {
    await run(text);
  }
  const indexes = await sql.query<{ from: string; to: string }>("list indexes", INDEXES, [
    leaf,
    COPY,
    name,
  ]);
  for (const { from, to } of indexes) await run(`ALTER INDEX ${from} RENAME TO ${to}`);
  await forgetSweeps(sql, name);
}
