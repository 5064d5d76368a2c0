import { setTimeout as delay } from "node:timers/promises";
import { type HeldLock, takeLock } from "../processes/pid-lock.ts";
import type { ConsoleAddress } from "./claim-port.ts";
import { type DataFolder, openDataFolder } from "./data-folder.ts";
import { CannotStartError } from "./errors.ts";
import type { Programs } from "./programs.ts";
import { findRunningStack, removeRunningStack } from "./running-stack.ts";
import type { StackSettings } from "./stack-settings.ts";
import { startLocalStack, type UpControl } from "./start-local-stack.ts";
import { type Outcome, supervise } from "./supervise.ts";

const POLL_MS = 100;
/** How long to wait for a previous local stack that is stopping to exit. */
const STOPPING_MS = 60_000;
/** How long a local stack needs to notice that its `npm start` was killed, and to begin stopping. */
const NOTICE_MS = 2_000;
/**
 * How long the orphaned processes of a killed local stack need to notice that their parent is gone, exit and release
 * the port.
 */
const ORPHANS_MS = 25_000;

/**
 * Start the database, migrations, console, worker and demo. Run them until `control.stop`, then stop them in reverse
 * order. A part that exits is restarted unless it keeps crashing. Only one stack can use a data folder at a time.
 *
 * @throws {CannotStartError} if the environment prevents the start; nothing is left running
 */
export async function runUp(
  settings: StackSettings,
  programsOn: (address: ConsoleAddress) => Programs,
  control: UpControl,
): Promise<Outcome> {
  const folder = openDataFolder(settings.dataDir);
  const lock = await lockFolder(folder, control.stop);
  const patienceMs = lock.takenOver ? ORPHANS_MS : 0;
  try {
    const plan = { settings, folder, programsOn, control, patienceMs };
    return await supervise((stack) => startLocalStack(stack, plan), control.stop, control.note);
  } finally {
    removeRunningStack(folder.runningFile);
    lock.release();
  }
}

/** @throws {CannotStartError} if another stack holds the folder's lock */
async function lockFolder(folder: DataFolder, stop: AbortSignal): Promise<HeldLock> {
  for (let waitedMs = 0; ; waitedMs += POLL_MS) {
    const lock = takeLock(folder.lockFile);
    if ("release" in lock) return lock;
    const stopping = findRunningStack(folder.runningFile)?.stopping ?? false;
    const patienceMs = stopping ? STOPPING_MS : NOTICE_MS;
    if (waitedMs >= patienceMs || stop.aborted) throw alreadyRunning(folder, lock.holder);
    await delay(POLL_MS);
  }
}

function alreadyRunning(folder: DataFolder, holder: number): CannotStartError {
  const url = findRunningStack(folder.runningFile)?.url;
  const where = url === undefined ? "" : ` on ${url}`;
  return new CannotStartError(`already running from '${folder.dir}'${where} (process ${holder})`);
}
