import type { ChildProcess } from "node:child_process";
import { spawn } from "node:child_process";
import { chownSync, closeSync, openSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { findFreePort, isPortFree, LOOPBACK } from "../processes/free-port.ts";
import { waitUntilGone } from "../processes/running-process.ts";
import { programName } from "./binaries.ts";
import { EmbeddedPostgresError } from "./errors.ts";
import { readPostmasterPid } from "./find-leftover.ts";
import type { Home } from "./home.ts";
import { findLastPort } from "./home.ts";
import { runPgCtl } from "./pg-ctl.ts";
import type { ServerUser } from "./server-user.ts";

const POLL_MS = 20;
const ATTEMPTS = 40;
const RETRY_MS = 250;

/** Transient failures: another process took the free port first, or a killed server's children are still exiting. */
const TRANSIENT_PROBLEM = /could not (bind|create any TCP)|shared memory block .* in use/;

/** For disposable databases: several times faster, but a power failure loses the data. */
const NON_DURABLE_SETTINGS = ["fsync=off", "synchronous_commit=off", "full_page_writes=off"];

/** A server that is accepting connections. */
export interface LaunchedServer {
  readonly pid: number;
  readonly port: number;
  /** Resolves to a description of how the server exited. Never rejects. */
  readonly ended: Promise<string>;
}

export interface LaunchOptions {
  readonly binDir: string;
  readonly user: ServerUser | undefined;
  readonly durable: boolean;
  readonly maxConnections: number;
  readonly usesPgCtl: boolean;
}

/**
 * Start Postgres on its previous port, or on a free one.
 *
 * @throws {EmbeddedPostgresError} with the server's last error message, if it exits before accepting connections
 */
export async function launchServer(home: Home, options: LaunchOptions): Promise<LaunchedServer> {
  for (let attempt = 1; ; attempt++) {
    const port = await choosePort(home);
    const { pid, ended } = await (options.usesPgCtl ? startByPgCtl : startAsChild)(
      home,
      port,
      options,
    );
    if (pid !== undefined) {
      writeFileSync(home.portFile, String(port));
      return { pid, port, ended };
    }
    const problem = lastProblem(readFileSync(home.logFile, "utf8")) || (await ended);
    if (attempt === ATTEMPTS || !TRANSIENT_PROBLEM.test(problem)) {
      throw new EmbeddedPostgresError(problem);
    }
    await delay(RETRY_MS);
  }
}

/** Extract the reason for a failed start from the server log. */
export function lastProblem(log: string): string {
  const lines = log.trim().split("\n");
  const fatal = lines.findLast((line) => /\b(FATAL|PANIC):/.test(line)) ?? lines.at(-1) ?? "";
  return fatal.replace(/^.*?\b(FATAL|PANIC):\s*/, "");
}

async function choosePort(home: Home): Promise<number> {
  const last = findLastPort(home);
  if (last !== undefined && (await isPortFree(last, LOOPBACK))) return last;
  return findFreePort();
}

/** `pid` is undefined if the server did not become ready. */
type Attempt = Pick<LaunchedServer, "ended"> & { readonly pid: number | undefined };

async function startAsChild(home: Home, port: number, options: LaunchOptions): Promise<Attempt> {
  const child = spawnPostmaster(home, port, options);
  const ended = whenEnded(child);
  return { pid: (await becomesReady(home, child, ended)) ? child.pid : undefined, ended };
}

async function startByPgCtl(home: Home, port: number, options: LaunchOptions): Promise<Attempt> {
  const { binDir, user } = options;
  writeFileSync(home.logFile, "", { mode: 0o600 }); // empty the log first, because pg_ctl appends to it
  if (user) chownSync(home.logFile, user.uid, user.gid);
  const where = ["-D", home.dataDir, "-l", home.logFile];
  const settings = serverArguments(port, options).join(" "); // passed to a shell; no argument needs quoting
  const hasStarted = await runPgCtl(
    binDir,
    ["start", "-w", "-t", "600", ...where, "-o", settings],
    user,
  );
  const pid = hasStarted ? readPostmasterPid(home.dataDir)?.pid : undefined;
  const ended =
    pid === undefined ? Promise.resolve("pg_ctl failed") : waitUntilGone(pid).then(() => "gone");
  return { pid, ended };
}

function serverArguments(port: number, options: LaunchOptions): readonly string[] {
  const settings = [
    "timezone=UTC",
    "log_timezone=UTC",
    "unix_socket_directories=",
    `max_connections=${options.maxConnections}`,
    ...(options.durable ? [] : NON_DURABLE_SETTINGS),
  ].flatMap((setting) => ["-c", setting]);
  return ["-p", String(port), "-h", LOOPBACK, ...settings];
}

/** Spawn the server detached, so that Ctrl-C in a terminal does not stop Postgres before its clients have stopped. */
function spawnPostmaster(home: Home, port: number, options: LaunchOptions): ChildProcess {
  const args = ["-D", home.dataDir, ...serverArguments(port, options)];
  const log = openSync(home.logFile, "w", 0o600);
  try {
    return spawn(path.join(options.binDir, programName("postgres")), args, {
      ...options.user,
      cwd: home.dataDir,
      detached: true,
      stdio: ["ignore", log, log],
    });
  } finally {
    closeSync(log);
  }
}

function whenEnded(child: ChildProcess): Promise<string> {
  return new Promise((resolve) => {
    child.once("error", (error) => resolve(error.message));
    child.once("exit", (code, signal) =>
      resolve(signal ? `signal ${signal}` : `exit code ${code}`),
    );
  });
}

async function becomesReady(
  home: Home,
  child: ChildProcess,
  ended: Promise<string>,
): Promise<boolean> {
  let running = true;
  const over = ended.finally(() => {
    running = false;
  });
  while (running) {
    const found = readPostmasterPid(home.dataDir);
    if (found?.pid === child.pid && found?.status === "ready") return true;
    await Promise.race([over, delay(POLL_MS)]);
  }
  return false;
}
