import { execFile, type SpawnOptions, spawn } from "node:child_process";
import { once } from "node:events";
import { chmodSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { promisify } from "node:util";
import { expect } from "@playwright/test";
import { freePort as reservePort } from "../../packages/core/src/testing/fixtures/network/free-port.ts";

/** Matches the test run's environment variables that a user's shell would not have, so that they are not passed on. */
const TEST_VARIABLE =
  /^(SAGASCOPE_|DATABASE_URL|NODE_(ENV|OPTIONS|PATH)$|FORCE_COLOR|INIT_CWD|npm_(package|lifecycle|command|config_local_prefix))/;

/** The `bin` folder of a second Node installation, version 24 or newer; empty if there is none. */
export const NEWER_NODE = process.env.SAGASCOPE_TEST_NODE_BIN ?? "";
/** The variables with which a folder uses {@link NEWER_NODE}. */
export const ON_NEWER_NODE = { PATH: `${NEWER_NODE}:/usr/bin:/bin` };

/** A long-running command. */
export interface Running {
  /** Wait for matching output after the previous match. @throws if the command ends first */
  waitFor(pattern: RegExp): Promise<string>;
  /** Signal the command's process group, as Ctrl-C does, and resolve to its exit code. */
  stop(signal?: NodeJS.Signals): Promise<number | null>;
  /** Wait for the command to end, and resolve to its exit code. */
  exitCode(): Promise<number | null>;
}

/** A user's folder outside the checkout, with a shell to run commands in. */
export function createFolder(variables: Readonly<Record<string, string>> = {}) {
  const dir = mkdtempSync(path.join(os.tmpdir(), "sagascope user-"));
  chmodSync(dir, 0o755); // under root, PostgreSQL runs as another user
  const env = {
    ...Object.fromEntries(
      Object.entries(process.env).filter(([name]) => !TEST_VARIABLE.test(name)),
    ),
    PATH: process.env.PATH?.split(path.delimiter)
      .filter((at) => !at.includes("node_modules"))
      .join(path.delimiter),
    npm_config_prefer_offline: "true",
    npm_config_audit: "false",
    ...variables,
  };
  const started: Running[] = [];
  const read = (file: string) => readFileSync(path.join(dir, file), "utf8");
  const write = (file: string, text: string) => {
    mkdirSync(path.dirname(path.join(dir, file)), { recursive: true });
    writeFileSync(path.join(dir, file), text);
  };
  /** Stop the commands that were started in this folder. */
  const stop = async () => {
    for (const running of started.toReversed()) await running.stop();
  };
  return {
    dir,
    stop,
    read,
    write,
    edit(file: string, before: string, after: string) {
      expect(read(file)).toContain(before);
      write(
        file,
        read(file).replace(before, () => after),
      );
    },
    /** Run a shell script and resolve to its output. @throws if one of its commands fails */
    run: (script: string, cwd = dir) =>
      promisify(execFile)("sh", ["-ec", script], { cwd, env }).then(
        ({ stdout }) => stdout.trim(),
        (error) => Promise.reject(new Error(`${error.message}${error.stdout}`)),
      ),
    start(command: string, options: SpawnOptions = {}): Running {
      const running = start(command, { cwd: dir, ...options, env: { ...env, ...options.env } });
      started.push(running);
      return running;
    },
    async remove() {
      await stop();
      rmSync(dir, { recursive: true, force: true });
    },
  };
}

export type Folder = ReturnType<typeof createFolder>;

/** A port that nothing listens on. */
export async function freePort(): Promise<string> {
  return String(await reservePort());
}

function start(command: string, options: SpawnOptions): Running {
  const child = spawn("sh", ["-c", `exec ${command}`], {
    ...options,
    detached: true,
    stdio: "pipe",
  });
  let unread = "";
  let isClosed = false;
  for (const stream of [child.stdout, child.stderr]) {
    stream.on("data", (chunk) => {
      unread += chunk;
    });
  }
  const closed = once(child, "close").then(() => {
    isClosed = true;
  });
  return {
    async waitFor(pattern) {
      await expect(() => isClosed || expect(unread).toMatch(pattern)).toPass({
        timeout: 90_000,
        intervals: [50],
      });
      const match = pattern.exec(unread);
      if (match === null)
        throw new Error(`'${command}' ended without printing ${pattern}:\n${unread}`);
      unread = unread.slice(match.index + match[0].length);
      return match[0];
    },
    exitCode: () => closed.then(() => child.exitCode),
    async stop(signal = "SIGINT") {
      if (!isClosed && child.pid !== undefined) process.kill(-child.pid, signal);
      await closed;
      return child.exitCode;
    },
  };
}
