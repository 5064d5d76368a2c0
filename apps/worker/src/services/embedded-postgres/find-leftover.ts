import { writeFileSync } from "node:fs";
import path from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { readIfPresent } from "../processes/read-if-present.ts";
import { findCommand, isRunning } from "../processes/running-process.ts";
import { EmbeddedPostgresError } from "./errors.ts";
import type { PostmasterPid } from "./postmaster-pid.ts";
import { parsePostmasterPid } from "./postmaster-pid.ts";

const POLL_MS = 25;
const SETTLE_MS = 60_000; // how long a leftover server may take to start or stop; crash recovery of a large write-ahead log is slow

/** Returns `undefined` if `postmaster.pid` is missing or incomplete. */
export function readPostmasterPid(dataDir: string): PostmasterPid | undefined {
  const text = readIfPresent(path.join(dataDir, "postmaster.pid"));
  return text === undefined ? undefined : parsePostmasterPid(text);
}

/** No process has this id on any system. */
const UNUSED_PID = 2_147_483_647;

/**
 * Find a server left running by an earlier process, waiting for it to finish starting or stopping.
 *
 * Postgres refuses to start if a dead server's pid is still in use, by a zombie or another program. In that case the
 * pid in `postmaster.pid` is replaced with an unused one. The file is not deleted, because Postgres uses it to detect
 * surviving children of the dead server.
 *
 * @throws {EmbeddedPostgresError} if the server is stuck starting or stopping
 */
export async function findLeftover(dataDir: string): Promise<PostmasterPid | undefined> {
  for (let waitedMs = 0; waitedMs < SETTLE_MS; waitedMs += POLL_MS) {
    const found = readPostmasterPid(dataDir);
    if (found === undefined) return undefined;
    if (!isRunning(found.pid) || !isPostgres(found.pid)) {
      replaceStalePid(path.join(dataDir, "postmaster.pid"));
      return undefined;
    }
    if (found.status === "ready") return found;
    await delay(POLL_MS);
  }
  throw new EmbeddedPostgresError(
    `an earlier server in '${dataDir}' is stuck starting or stopping`,
  );
}

function replaceStalePid(file: string): void {
  const text = readIfPresent(file);
  if (text !== undefined) writeFileSync(file, text.replace(/^\d+/, String(UNUSED_PID)));
}

/** Whether the process is a Postgres server. Assumes true if its command line cannot be determined. */
function isPostgres(pid: number): boolean {
  return findCommand(pid)?.includes("postgres") ?? true;
}
