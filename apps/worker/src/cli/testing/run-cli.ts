import { spawn } from "node:child_process";
import { once } from "node:events";
import { env, execPath } from "node:process";
import { BUNDLED_CLI } from "./bundled-programs.ts";

export interface CliRun {
  readonly code: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

/** Run `sagascope` in a child process, as a user would. */
export async function runCli(
  databaseUrl: string,
  argv: readonly string[],
  options: { readonly stdin?: string; readonly cwd?: string } = {},
): Promise<CliRun> {
  const child = spawn(execPath, [BUNDLED_CLI, ...argv], {
    cwd: options.cwd,
    env: { ...env, DATABASE_URL: databaseUrl },
    stdio: ["pipe", "pipe", "pipe"],
  });
  let stdout = "";
  let stderr = "";
  child.stdout.on("data", (chunk) => {
    stdout += chunk;
  });
  child.stderr.on("data", (chunk) => {
    stderr += chunk;
  });
  child.stdin.end(options.stdin ?? "");
  const [code] = (await once(child, "close")) as [number | null];
  return { code, stdout: stdout.trimEnd(), stderr: stderr.trimEnd() };
}
