import { execFile, execFileSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { kill, platform } from "node:process";
import { setTimeout as delay } from "node:timers/promises";

const POLL_MS = 25; // a process that is not our child must be polled, because there is no exit event
const WATCH_MS = 250;

/** Whether a process with this pid exists, whoever owns it. Zombies do not count. */
export function isRunning(pid: number): boolean {
  try {
    kill(pid, 0);
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === "EPERM";
  }
  return !isZombie(pid);
}

function isZombie(pid: number): boolean {
  try {
    return /\) Z /.test(readFileSync(`/proc/${pid}/stat`, "utf8"));
  } catch {
    return false; // this system has no /proc, or the process just exited
  }
}

/** The command line of a running process, or `undefined` if it cannot be determined. */
export function findCommand(pid: number): string | undefined {
  const procFile = `/proc/${pid}/cmdline`;
  try {
    if (platform === "win32") {
      const filter = ["/FI", `PID eq ${pid}`, "/FO", "CSV", "/NH"]; // prints the program's name only
      return execFileSync("tasklist", filter, { encoding: "utf8", windowsHide: true });
    }
    if (existsSync("/proc/self")) return readFileSync(procFile, "utf8").replaceAll("\0", " ");
    return execFileSync("ps", ["-o", "command=", "-p", String(pid)], { encoding: "utf8" });
  } catch {
    return undefined;
  }
}

/**
 * Signal a process that may have exited already. A negative pid signals the process group.
 *
 * @throws {RangeError} if `pid` is 0, which would signal our own group
 */
export function sendSignal(pid: number, signal: NodeJS.Signals): void {
  if (pid === 0) throw new RangeError("pid must not be 0");
  try {
    kill(pid, signal);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "ESRCH") throw error;
  }
}

/** Kill a detached process and its children. Windows has no process groups. */
export function killTree(pid: number): void {
  if (platform !== "win32") sendSignal(-pid, "SIGKILL");
  else {
    execFile("taskkill", ["/PID", String(pid), "/T", "/F"], { windowsHide: true }, (error) => {
      if (error !== null && isRunning(pid)) sendSignal(pid, "SIGKILL");
    });
  }
}

/**
 * Wait up to `timeoutMs` for a process to exit, and return whether it did. Without a timeout, the wait does not keep
 * this process alive.
 */
export async function waitUntilGone(
  pid: number,
  timeoutMs = Number.POSITIVE_INFINITY,
): Promise<boolean> {
  const ref = Number.isFinite(timeoutMs);
  const pollMs = ref ? POLL_MS : WATCH_MS;
  for (let waitedMs = 0; isRunning(pid); waitedMs += pollMs) {
    if (waitedMs >= timeoutMs) return false;
    await delay(pollMs, undefined, { ref });
  }
  return true;
}
