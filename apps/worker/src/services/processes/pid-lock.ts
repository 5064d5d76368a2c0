import { linkSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { pid as ownPid } from "node:process";
import { findCommand, isRunning } from "./running-process.ts";

/** The pid of another process that holds the lock. */
export interface LockHolder {
  readonly holder: number;
}

/** A lock held by this process. */
export interface HeldLock {
  /** Whether the previous holder was killed, so its child processes may still be running. */
  readonly takenOver: boolean;
  release(): void;
}

/**
 * Acquire a lock file that contains its owner's pid. A stale lock is taken over: one whose owner is gone, or whose pid
 * now belongs to an unrelated program.
 */
export function takeLock(file: string): HeldLock | LockHolder {
  for (let takenOver = false; ; takenOver = true) {
    if (createLock(file)) return { takenOver, release: () => rmSync(file, { force: true }) };
    const holder = readHolder(file);
    if (holder !== undefined && isOtherSagascopeProcess(holder)) return { holder };
    rmSync(file, { force: true });
  }
}

/** Writes a temporary file and hard-links it into place, so a reader never sees a lock file without a pid. */
function createLock(file: string): boolean {
  const temporary = `${file}.${ownPid}`;
  writeFileSync(temporary, String(ownPid), { mode: 0o600 });
  try {
    linkSync(temporary, file);
    return true;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "EEXIST") return false;
    throw error;
  } finally {
    rmSync(temporary, { force: true });
  }
}

function readHolder(file: string): number | undefined {
  try {
    const pid = Number(readFileSync(file, "utf8"));
    return Number.isInteger(pid) && pid > 0 ? pid : undefined;
  } catch {
    return undefined; // the lock was just released
  }
}

/**
 * Whether the pid belongs to another running Sagascope process. Pids are reused: in a restarted container, this process
 * may even have the previous holder's pid.
 */
function isOtherSagascopeProcess(pid: number): boolean {
  if (pid === ownPid || !isRunning(pid)) return false;
  return /node|sagascope/.test(findCommand(pid) ?? "node");
}
