import { spawn } from "node:child_process";
import { randomBytes } from "node:crypto";
import { tmpdir } from "node:os";
import path from "node:path";
import { ROOT } from "../../apps/worker/src/installation.ts";
import { findFreePort } from "../../apps/worker/src/services/processes/free-port.ts";
import { buildConsole } from "../../apps/worker/src/services/up/build-console.ts";
import { consoleProgram, findBuildProgram } from "../../apps/worker/src/services/up/programs.ts";
import { NEXT_ENV } from "../../apps/worker/src/services/up/stack-settings.ts";
import { waitForHealth } from "../../apps/worker/src/services/up/wait-for-health.ts";
import { secondsOf } from "../server-cpu.ts";
import { stopperOf } from "./child-servers.ts";

const START_MS = 60_000;
/**
 * The ingest rate limit, set to the largest allowed value. With the default of 1,000 requests per second per token, a
 * benchmark would measure only the rate limit.
 */
const INGEST_PER_MINUTE = "100000000";

/** An HTTP server in its own process, on the loopback interface. */
export interface BenchServer {
  readonly port: number;
  cpuSeconds(): number;
  stop(): Promise<void>;
}

/** Start the production console on a migrated database, rebuilding it first if its sources have changed. */
export async function startConsole(databaseUrl: string): Promise<BenchServer> {
  const env = {
    ...process.env,
    ...NEXT_ENV,
    DATABASE_URL: databaseUrl,
    BETTER_AUTH_SECRET: randomBytes(32).toString("hex"),
    SAGASCOPE_INGEST_PER_MINUTE: INGEST_PER_MINUTE,
  };
  const logFile = path.join(tmpdir(), "sagascope-bench-build.log");
  const { signal } = new AbortController();
  const program = findBuildProgram();
  await buildConsole({ root: ROOT, program, env, logFile, signal, note: console.error });
  return startServer((port) => consoleProgram({ port, host: "127.0.0.1" }, ROOT).args, env);
}

/** Run a Node program on a free port, and wait until it answers `/livez`. */
export async function startServer(
  argsFor: (port: number) => readonly string[],
  env: NodeJS.ProcessEnv,
): Promise<BenchServer> {
  const port = await findFreePort();
  const child = spawn(process.execPath, argsFor(port), { env, stdio: ["ignore", 2, 2] });
  const stop = stopperOf(child);
  const { signal } = new AbortController();
  await waitForHealth(`http://127.0.0.1:${port}`, { signal, timeoutMs: START_MS, path: "/livez" });
  return { port, cpuSeconds: () => secondsOf(child.pid ?? 0), stop };
}
