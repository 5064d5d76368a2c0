import { existsSync } from "node:fs";
import { readdir, readFile } from "node:fs/promises";
import path from "node:path";
import { checksumOf, type MigrationFile } from "./plan-migrations.ts";

/** The folder that holds this version's migrations. */
export const MIGRATIONS_DIR = path.join(import.meta.dirname, "../migrations");

/**
 * Whether Sagascope's migration files are available. False in an application's bundle, where {@link MIGRATIONS_DIR} is
 * missing or holds the application's own migrations.
 */
export function hasMigrationFiles(): boolean {
  return existsSync(path.join(MIGRATIONS_DIR, "20261129220000_first_tables"));
}

/** Read every `<time>_<what>/migration.sql` of a folder, in the order in which they apply. */
export async function readMigrations(dir: string): Promise<MigrationFile[]> {
  const entries = await readdir(dir, { withFileTypes: true });
  const names = entries.filter((entry) => entry.isDirectory()).map((entry) => entry.name);
  return Promise.all(names.sort().map((name) => readMigration(dir, name)));
}

async function readMigration(dir: string, name: string): Promise<MigrationFile> {
  const sql = (await readFile(path.join(dir, name, "migration.sql"), "utf8")).replaceAll(
    "\r\n",
    "\n",
  );
  return { name, sql, checksum: checksumOf(sql) };
}
