import { setTimeout as delay } from "node:timers/promises";
import { KEY_TAG_RELEASE } from "@sagascope/core/internal";
import { migrate } from "@sagascope/database/migrate";
import { CannotStartError } from "./errors.ts";

/** A killed worker counts as alive for 15 seconds after its last heartbeat. */
const WAIT_MS = 20_000;
const RETRY_MS = 1_000;

/**
 * Make the embedded database require the release that tags its keys. Its stack is upgraded as a whole, so no older worker remains.
 *
 * @throws {CannotStartError} if an older worker outside the stack keeps running
 */
export async function requireKeyTags(
  databaseUrl: string,
  note: (text: string) => void,
): Promise<void> {
  for (let waitedMs = 0; ; waitedMs += RETRY_MS) {
    try {
      await migrate(databaseUrl, undefined, { require: KEY_TAG_RELEASE, onWait: note });
      return;
    } catch (error) {
      const { code, message } = error as Error & { readonly code?: string };
      if (code !== "OLDER_WORKERS") throw error;
      if (waitedMs >= WAIT_MS) throw new CannotStartError(message);
      if (waitedMs === 0) note("waiting for a worker of an older release to stop");
    }
    await delay(RETRY_MS);
  }
}
