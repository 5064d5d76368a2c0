import { execFile } from "node:child_process";
import { fileURLToPath } from "node:url";

const CLI = fileURLToPath(new URL("../../../apps/worker/bin/sagascope.mjs", import.meta.url));

/** The first window opens after orders 40 to 47 have shown their scenarios. */
const FIRST_AFTER_MS = 3 * 60_000;
const EVERY_MS = 15 * 60_000;
const LASTS_MS = 2 * 60_000;

/**
 * Stands in for an operator who pauses the invoices for each maintenance window of the mail provider. A pause has an end, so
 * nothing resumes it.
 */
export function scheduleMaintenance(databaseUrl: string): void {
  // The empty variable keeps a console that the shell or an env file names from receiving the pause.
  const env = { ...process.env, SAGASCOPE_DATABASE_URL: databaseUrl, SAGASCOPE_CONSOLE: "" };
  const pause = (): void => {
    const until = new Date(Date.now() + LASTS_MS).toISOString();
    const reason = "the mail provider's maintenance window";
    const args = ["services", "pause", "purchase/invoice", "--until", until, "--reason", reason];
    execFile(process.execPath, [CLI, ...args], { env }, (error, stdout, stderr) => {
      if (error) console.error(`world: the maintenance window was skipped: ${stderr.trim()}`);
      else console.log(`world: ${stdout.trim()}`);
    });
    setTimeout(pause, EVERY_MS).unref();
  };
  setTimeout(pause, FIRST_AFTER_MS).unref();
}
