import { execFile } from "node:child_process";
import {
  appendFileSync,
  chownSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import os from "node:os";
import path from "node:path";
import { promisify } from "node:util";
import { freePort } from "@sagascope/core/internal/testing";
import { prepareBinaries } from "../../embedded-postgres/binaries.ts";
import { SHARED_STATE_DIR } from "../../embedded-postgres/home.ts";
import { chooseServerUser } from "../../embedded-postgres/server-user.ts";

const SETTINGS = [
  "listen_addresses = '127.0.0.1'",
  "unix_socket_directories = ''",
  "fsync = off",
  "shared_buffers = 32MB",
  "wal_level = logical",
  "wal_keep_size = 1GB",
  "wal_retrieve_retry_interval = 100ms",
];

/** A PostgreSQL server that a test may reconfigure, crash and replicate. It does not run until `start` is called. */
export interface OwnCluster {
  readonly port: number;
  readonly url: string;
  /** Write a file into the data directory. */
  write(name: string, text: string): void;
  start(settings?: readonly string[]): Promise<void>;
  /** Shut down cleanly, ending all sessions. */
  stop(): Promise<void>;
  crash(): Promise<void>;
  promote(): Promise<void>;
  /** Copy this cluster. The cluster must be stopped first. */
  copy(): Promise<OwnCluster>;
  remove(): Promise<void>;
}

/** A new cluster on the embedded binaries, or a copy of the data directory `source`. */
export async function createCluster(source?: string): Promise<OwnCluster> {
  const user = chooseServerUser(os.userInfo().uid, readFileSync("/etc/passwd", "utf8"));
  const own = (file: string) => user && chownSync(file, user.uid, user.gid);
  const folder = mkdtempSync(path.join(os.tmpdir(), "sagascope-cluster-"));
  own(folder);
  const data = path.join(folder, "data");
  const bin = prepareBinaries(user, user ? SHARED_STATE_DIR : folder);
  const run = async (program: string, ...args: string[]) => {
    await promisify(execFile)(program, args, { ...user, cwd: folder });
  };
  const control = (...args: string[]) => run(path.join(bin, "pg_ctl"), "-D", data, "-w", ...args);
  if (source !== undefined) await run("cp", "-pR", source, data);
  else await run(path.join(bin, "initdb"), "-NUpostgres", "-Atrust", "-EUTF8", "--no-locale", data);
  const port = await freePort();
  const crash = () => control("-m", "immediate", "stop");
  return {
    port,
    url: `postgresql://postgres@127.0.0.1:${port}/postgres`,
    write(name, text) {
      writeFileSync(path.join(data, name), text, { mode: 0o600 });
      own(path.join(data, name));
    },
    start(settings = []) {
      appendFileSync(
        path.join(data, "postgresql.conf"),
        [...SETTINGS, `port = ${port}`, ...settings, ""].join("\n"),
      );
      return control("-l", path.join(folder, "log"), "start");
    },
    stop: () => control("-m", "fast", "stop"),
    crash,
    promote: () => control("promote"),
    copy: () => createCluster(data),
    async remove() {
      await crash().catch(() => undefined); // it may already be stopped
      rmSync(folder, { recursive: true, force: true });
    },
  };
}
