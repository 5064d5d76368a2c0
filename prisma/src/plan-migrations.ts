import { createHash } from "node:crypto";
import { MigrationError } from "./errors.ts";

/** One folder of `prisma/migrations`. */
export interface MigrationFile {
  /** The folder's name; names sort in the order in which they apply. */
  readonly name: string;
  /** Normalised to LF line endings. */
  readonly sql: string;
  /** SHA-256 of the SQL in hex, as Prisma computes it. */
  readonly checksum: string;
}

/** One row of `_prisma_migrations` that was not rolled back. */
export interface AppliedMigration {
  readonly name: string;
  readonly checksum: string;
  /** Absent when the migration started and never finished. */
  readonly finishedAt: Date | undefined;
}

/**
 * The files that are still to be applied, in order. The database may have further migrations from a newer release.
 *
 * @throws {MigrationError} if an applied migration failed earlier or was changed since, or if a file would be applied
 *   after a newer release's migration, whose functions it could overwrite
 */
export function planMigrations(
  files: readonly MigrationFile[],
  applied: readonly AppliedMigration[],
): MigrationFile[] {
  const byName = new Map(files.map((file) => [file.name, file]));
  for (const row of applied) checkApplied(row, byName.get(row.name));
  const done = new Set(applied.map((row) => row.name));
  const pending = files.filter((file) => !done.has(file.name));
  const [next] = pending;
  const [unknown] = unknownMigrationsOf(files, applied);
  if (next === undefined || unknown === undefined) return pending;
  throw new MigrationError(
    unknown,
    `is unknown here, and the database lacks '${next.name}': migrate it with a release that has both`,
  );
}

/** The names of the applied migrations that are not among the files. */
export function unknownMigrationsOf(
  files: readonly MigrationFile[],
  applied: readonly AppliedMigration[],
): string[] {
  const known = new Set(files.map(({ name }) => name));
  return applied.map(({ name }) => name).filter((name) => !known.has(name));
}

function checkApplied(row: AppliedMigration, file: MigrationFile | undefined): void {
  if (row.finishedAt === undefined) {
    throw new MigrationError(row.name, "failed earlier: repair the database, then resolve it");
  }
  if (file === undefined) return;
  // Also accept the checksum of the CRLF form: earlier releases did not normalise line endings, and Git on Windows
  // checks out CRLF.
  if (
    file.checksum !== row.checksum &&
    checksumOf(file.sql.replaceAll("\n", "\r\n")) !== row.checksum
  ) {
    throw new MigrationError(row.name, "was changed after it had been applied");
  }
}

/** SHA-256 in hex. */
export function checksumOf(sql: string): string {
  return createHash("sha256").update(sql).digest("hex");
}
