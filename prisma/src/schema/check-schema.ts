import type { Pool, PoolClient } from "pg";
import description from "../../schema-description.json" with { type: "json" };
import { compareSchemas, type SchemaDifference } from "./compare-schemas.ts";
import { readSchema } from "./read-schema.ts";

export type { SchemaDifference } from "./compare-schemas.ts";

/**
 * Compare a database with the schema that this version's migrations create, to detect a skipped migration, a manual
 * change or an incomplete restore. It runs one catalog query; nothing is locked or written.
 *
 * @returns every difference; empty if the schema matches
 */
export async function checkSchema(client: Pool | PoolClient): Promise<readonly SchemaDifference[]> {
  return compareSchemas(description, await readSchema(client));
}
