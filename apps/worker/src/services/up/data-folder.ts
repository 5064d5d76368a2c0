import { randomBytes } from "node:crypto";
import { existsSync, mkdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import path from "node:path";
import { CannotStartError } from "./errors.ts";

/** The files of one `sagascope up`, all in one folder. */
export interface DataFolder {
  readonly dir: string;
  readonly lockFile: string;
  /** Connection details of the running local stack; see `running-stack.ts`. */
  readonly runningFile: string;
  readonly sealKeysFile: string;
  readonly authSecretFile: string;
  readonly ingestTokenFile: string;
  /** The user's stored answers on which dead-letter queues `sagascope dev` may drain. */
  readonly drainAnswersFile: string;
  /** The embedded Postgres' folder. */
  readonly postgresDir: string;
  /** The log file of one part of the local stack, such as the worker. */
  logFile(part: string): string;
}

/** Compute the paths under `dir`, without touching the file system. */
export function dataFolderAt(dir: string): DataFolder {
  return {
    dir,
    lockFile: path.join(dir, "up.lock"),
    runningFile: path.join(dir, "running.json"),
    sealKeysFile: path.join(dir, "seal.keys"),
    authSecretFile: path.join(dir, "auth.secret"),
    ingestTokenFile: path.join(dir, "ingest.token"),
    drainAnswersFile: path.join(dir, "drain-answers.json"),
    postgresDir: path.join(dir, "postgres"),
    logFile: (part) => path.join(dir, "logs", `${part}.log`),
  };
}

/**
 * Create the folder and check that it is writable.
 *
 * @throws {CannotStartError} if it is not
 */
export function openDataFolder(dir: string): DataFolder {
  const folder = dataFolderAt(dir);
  try {
    const isNew = mkdirSync(folder.dir, { recursive: true }) !== undefined;
    if (isNew) writeFileSync(path.join(folder.dir, ".gitignore"), "*\n"); // keep the folder out of git, because it will hold keys
    mkdirSync(path.join(folder.dir, "logs"), { recursive: true, mode: 0o700 });
    const probe = path.join(folder.dir, `.probe-${randomBytes(4).toString("hex")}`);
    writeFileSync(probe, "");
    rmSync(probe);
  } catch (cause) {
    const { code = "unknown error" } = cause as NodeJS.ErrnoException;
    throw new CannotStartError(`data folder '${dir}' cannot be written: ${code}`, { cause });
  }
  return folder;
}

/**
 * Read a secret from a file. On first use, `create` generates it and the file is made readable only by its owner.
 *
 * @throws {CannotStartError} if other users can read the file
 */
export function readOrCreateSecret(
  file: string,
  create: () => string = () => randomBytes(32).toString("base64url"),
): string {
  if (!existsSync(file)) writeFileSync(file, `${create()}\n`, { mode: 0o600, flag: "wx" });
  const openToOthers = (statSync(file).mode & 0o077) !== 0 && path.sep === "/";
  if (openToOthers) throw new CannotStartError(`secret '${file}' can be read by others: chmod 600`);
  return readFileSync(file, "utf8").trim();
}
