import { cp, mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import os from "node:os";
import path from "node:path";
import { MIGRATIONS_DIR, migrate } from "../../prisma/src/migrate.ts";

/** Sorts after every real migration. */
export const LATER_MIGRATION: string = "99991231000000_later_release";

/** Changes that the rules for migrations allow, to the tables that each step of a saga writes. */
const LATER_SQL: string = `
  ALTER TABLE sagascope.instance ADD later_note text;
  ALTER TABLE sagascope.effect ADD later_count integer NOT NULL DEFAULT 0;
  CREATE TABLE sagascope.later_detail (effect_id bigint PRIMARY KEY REFERENCES sagascope.effect ON DELETE CASCADE);`;

/**
 * Apply this release's migrations, and then {@link LATER_MIGRATION}. The schema is then newer than any release knows, even
 * if this one has added no migration.
 */
export async function migrateAhead(databaseUrl: string): Promise<void> {
  const folder = await mkdtemp(path.join(os.tmpdir(), "sagascope-migrations-"));
  try {
    await cp(MIGRATIONS_DIR, folder, { recursive: true });
    await mkdir(path.join(folder, LATER_MIGRATION));
    await writeFile(path.join(folder, LATER_MIGRATION, "migration.sql"), LATER_SQL);
    await migrate(databaseUrl, folder);
  } finally {
    await rm(folder, { recursive: true });
  }
}
