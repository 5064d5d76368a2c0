import { createHash } from "node:crypto";
import {
  chmodSync,
  constants,
  cpSync,
  existsSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
} from "node:fs";
import { createRequire } from "node:module";
import os from "node:os";
import path from "node:path";
import { EmbeddedPostgresError } from "./errors.ts";
import { isReachable } from "./reachable.ts";
import type { ServerUser } from "./server-user.ts";

interface Link {
  /** Both paths are relative to the package, such as `native/lib/libpq.so.5`. */
  readonly source: string;
  readonly target: string;
}

/** Return a folder of this platform's Postgres binaries that `user` can run, copying the npm package if necessary. */
export function prepareBinaries(user: ServerUser | undefined, copiesDir: string): string {
  const packageDir = findPackage();
  const programs = path.join("native", "bin");
  const usable = isReachable(path.join(packageDir, programs, programName("postgres")), user);
  // Missing links are created in a copy: node_modules may be read-only, or shared with other projects.
  if (usable && missingLinks(packageDir).length === 0) return path.join(packageDir, programs);
  return path.join(copyPackage(packageDir, copiesDir), programs);
}

/** The file name of a Postgres program, with `.exe` on Windows. */
export function programName(name: "postgres" | "initdb" | "pg_ctl"): string {
  return os.platform() === "win32" ? `${name}.exe` : name;
}

function findPackage(): string {
  const platform = os.platform() === "win32" ? "windows" : os.platform();
  const name = `@embedded-postgres/${platform}-${os.arch()}`;
  try {
    return path.join(path.dirname(createRequire(import.meta.url).resolve(name)), "..");
  } catch (cause) {
    const advice =
      "set DATABASE_URL to a PostgreSQL of your own, or reinstall with optional packages";
    throw new EmbeddedPostgresError(`package '${name}' is not installed: ${advice}`, { cause });
  }
}

/**
 * The symbolic links that the Postgres package needs but lacks. npm packages cannot contain links, so a postinstall
 * script creates them, but npm may have skipped that script.
 */
function missingLinks(packageDir: string): Link[] {
  const list = path.join(packageDir, "native/pg-symlinks.json");
  const links: Link[] = existsSync(list) ? JSON.parse(readFileSync(list, "utf8")) : [];
  return links.filter(({ target }) => !isPresent(path.join(packageDir, target)));
}

function createLinks(packageDir: string, links: readonly Link[]): void {
  for (const { source, target } of links) {
    symlinkSync(path.relative(path.dirname(target), source), path.join(packageDir, target));
  }
}

/**
 * Copy the package to a folder that the server user can access. The copy is renamed into place, so a partial copy is
 * never used.
 */
function copyPackage(packageDir: string, copiesDir: string): string {
  const key = createHash("sha256").update(readFileSync(path.join(packageDir, "package.json")));
  const copy = path.join(copiesDir, `postgres-programs-${key.digest("hex").slice(0, 12)}`);
  if (existsSync(copy)) return copy;
  const stagingDir = `${copy}.${Date.now()}`;
  mkdirSync(copiesDir, { recursive: true, mode: 0o755 });
  cpSync(packageDir, stagingDir, {
    recursive: true,
    verbatimSymlinks: true,
    mode: constants.COPYFILE_FICLONE,
  });
  createLinks(stagingDir, missingLinks(stagingDir));
  openToOthers(stagingDir);
  try {
    renameSync(stagingDir, copy);
  } catch (error) {
    rmSync(stagingDir, { recursive: true, force: true });
    if (!existsSync(copy)) throw error;
  }
  return copy;
}

/** Recursively give group and others the owner's read and execute permissions. */
function openToOthers(at: string): void {
  const stat = lstatSync(at);
  if (stat.isSymbolicLink()) return;
  const readAndExecute = stat.mode & 0o500;
  chmodSync(at, (stat.mode & 0o777) | (readAndExecute >> 3) | (readAndExecute >> 6));
  if (!stat.isDirectory()) return;
  for (const name of readdirSync(at)) openToOthers(path.join(at, name));
}

function isPresent(at: string): boolean {
  return lstatSync(at, { throwIfNoEntry: false }) !== undefined;
}
