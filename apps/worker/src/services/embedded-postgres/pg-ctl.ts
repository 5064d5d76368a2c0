// pg_ctl is needed on Windows, where postgres.exe refuses to run under an administrator's account and Node cannot send
// it a signal. pg_ctl starts the server with a restricted token, and delivers signals through the server's own pipe.
import { spawn } from "node:child_process";
import path from "node:path";
import { programName } from "./binaries.ts";
import type { ServerUser } from "./server-user.ts";

/**
 * Run pg_ctl without stdio pipes, because the server would inherit them and keep them open.
 *
 * @returns whether pg_ctl succeeded; never rejects
 */
export function runPgCtl(
  binDir: string,
  args: readonly string[],
  user?: ServerUser,
): Promise<boolean> {
  const child = spawn(path.join(binDir, programName("pg_ctl")), args, {
    ...user,
    detached: true,
    windowsHide: true,
    stdio: "ignore",
  });
  return new Promise((resolve) => {
    child.once("error", () => resolve(false));
    child.once("exit", (code) => resolve(code === 0));
  });
}
