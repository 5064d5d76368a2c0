import { existsSync, readFileSync } from "node:fs";
import path from "node:path";
import process from "node:process";
import { LOOPBACK } from "../processes/free-port.ts";
import { sendSignal, waitUntilGone } from "../processes/running-process.ts";
import { prepareBinaries } from "./binaries.ts";
import { findLeftover } from "./find-leftover.ts";
import { openHome, readOrCreatePassword, SHARED_STATE_DIR } from "./home.ts";
import { initDataDir, SUPERUSER } from "./init-data-dir.ts";
import { type LaunchedServer, launchServer } from "./launch-server.ts";
import { runPgCtl } from "./pg-ctl.ts";
import { chooseServerUser } from "./server-user.ts";

const STOP_MS = 30_000; // how long a clean shutdown may take; after that, the server is stopped without a final checkpoint

export interface EmbeddedPostgresOptions {
  /** The folder for the data, password and log. Created on first use. */
  readonly home: string;
  /** Whether commits survive a power failure. Only tests set this to false. */
  readonly durable?: boolean;
  readonly maxConnections?: number;
  /** Whether to start and stop the server through pg_ctl; the default on Windows. */
  readonly usesPgCtl?: boolean;
}

/** A Postgres server installed from npm, listening on the loopback address. */
export interface EmbeddedPostgres {
  /** The superuser's connection URL for the database `postgres`. Contains the password, so never log it. */
  readonly url: string;
  readonly pid: number;
  /** Whether the server was already running, left behind by a killed process. */
  readonly adopted: boolean;
  /** Resolves to a description of how the server exited, whatever the cause. */
  readonly ended: Promise<string>;
  /** Close all sessions and stop the server. Idempotent. */
  stop(): Promise<void>;
}

/**
 * Start a server in `home`, or adopt one that is still running there. Under root, the server runs as an unprivileged
 * user.
 *
 * @throws {EmbeddedPostgresError} if the server cannot be started; nothing is left running
 */
export async function startEmbeddedPostgres(
  options: EmbeddedPostgresOptions,
): Promise<EmbeddedPostgres> {
  const {
    durable = true,
    maxConnections = 100,
    usesPgCtl = process.platform === "win32",
  } = options;
  const user = chooseServerUser(process.getuid?.(), readPasswd());
  const home = openHome(options.home, user);
  const password = readOrCreatePassword(home);
  const urlOn = (port: number) =>
    `postgresql://${SUPERUSER}:${password}@${LOOPBACK}:${port}/postgres`;

  const binDir = prepareBinaries(user, user ? SHARED_STATE_DIR : path.dirname(home.dir));
  const signal = async (pid: number, name: "INT" | "QUIT"): Promise<void> => {
    if (usesPgCtl) await runPgCtl(binDir, ["kill", name, String(pid)], user);
    else sendSignal(pid, `SIG${name}`);
  };
  const makeHandle = (
    { pid, port, ended }: LaunchedServer,
    adopted: boolean,
  ): EmbeddedPostgres => ({
    url: urlOn(port),
    pid,
    adopted,
    ended,
    stop: async () => {
      await signal(pid, "INT"); // Postgres' "fast" shutdown
      if (await waitUntilGone(pid, STOP_MS)) return;
      await signal(pid, "QUIT");
      await waitUntilGone(pid, STOP_MS);
    },
  });

  const leftover = await findLeftover(home.dataDir);
  if (leftover) {
    const ended = waitUntilGone(leftover.pid).then(() => "gone");
    return makeHandle({ ...leftover, ended }, true);
  }
  await initDataDir(home, { binDir, user, password, durable });
  return makeHandle(
    await launchServer(home, { binDir, user, durable, maxConnections, usesPgCtl }),
    false,
  );
}

function readPasswd(): string {
  return existsSync("/etc/passwd") ? readFileSync("/etc/passwd", "utf8") : "";
}
