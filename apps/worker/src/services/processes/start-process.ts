import { type ChildProcess, spawn } from "node:child_process";
import { closeSync, existsSync, openSync, readFileSync } from "node:fs";
import { execPath, platform } from "node:process";
import { createInterface } from "node:readline";
import { binUrl } from "../../installation.ts";
import { killTree, sendSignal } from "./running-process.ts";

const FOLLOW_PARENT = binUrl("follow-parent.mjs");
const TELLING_LINES = 30;
const TELLING_CHARS = 600;

/** How a Node program is run as a child. */
export interface ProcessOptions {
  /** The program and its arguments, with Node's own options first. */
  readonly args: readonly string[];
  readonly cwd: string;
  readonly env: Readonly<Record<string, string | undefined>>;
  /** Takes everything the program prints. Without this and `onLine`, it shares our stdout and stderr. */
  readonly logFile?: string;
  /** Receives each line that the program prints, if there is no `logFile`. */
  readonly onLine?: (line: string) => void;
  /** Answers each message that the program sends, unless it resolves to undefined. Must not reject. */
  readonly onMessage?: (message: unknown) => Promise<object | undefined>;
  /** Whether what is in the log stays; by default it is written anew. */
  readonly keepsLog?: boolean;
  /** How long it may take to stop before it is killed. */
  readonly stopMs?: number;
}

/** A Node program that runs as a child of ours. */
export interface RunningProcess {
  /** Settles once it has ended, with how; never rejects. */
  readonly ended: Promise<string>;
  /** Send SIGTERM, then after `stopMs` SIGKILL to it and its children, and wait until it is gone. */
  stop(stopMs?: number): Promise<void>;
}

/**
 * Run a Node program that stops when we do, even when we are killed: it watches the channel to its parent. It gets a
 * process group of its own, so that Ctrl-C in a terminal reaches only us, who stop things in order.
 */
export function startProcess(options: ProcessOptions): RunningProcess {
  const child = spawnLogged(options);
  for (const input of [child.stdout, child.stderr]) {
    if (input && options.onLine) createInterface({ input }).on("line", options.onLine);
  }
  child.on("message", async (message) => {
    const answer = await options.onMessage?.(message);
    if (answer !== undefined) child.send(answer, () => undefined); // it may have ended meanwhile
  });
  let running = true;
  const ended = whenEnded(child, options.logFile).finally(() => {
    running = false;
  });
  return {
    ended,
    stop: async (stopMs = options.stopMs ?? 10_000) => {
      const { pid } = child;
      if (!running || pid === undefined) return void (await ended);
      // On Windows every signal kills at once, so `follow-parent.mjs` raises this one inside the child.
      if (platform === "win32") child.send({ raise: "SIGTERM" }, () => undefined);
      else sendSignal(pid, "SIGTERM");
      const killer = setTimeout(() => killTree(pid), stopMs);
      await ended;
      clearTimeout(killer);
    },
  };
}

function spawnLogged({
  args,
  cwd,
  env,
  logFile,
  onLine,
  keepsLog = false,
}: ProcessOptions): ChildProcess {
  const stream = onLine ? "pipe" : "inherit";
  const log = logFile === undefined ? stream : openSync(logFile, keepsLog ? "a" : "w", 0o600);
  try {
    return spawn(execPath, ["--import", FOLLOW_PARENT, ...args], {
      cwd,
      env: env as NodeJS.ProcessEnv, // Next.js declares NODE_ENV as required
      detached: true,
      windowsHide: true,
      stdio: ["ignore", log, log, "ipc"],
    });
  } finally {
    if (typeof log === "number") closeSync(log);
  }
}

function whenEnded(child: ChildProcess, logFile: string | undefined): Promise<string> {
  return new Promise((resolve) => {
    child.once("error", (error) => resolve(error.message));
    child.once("exit", (code, signal) => {
      const how = signal ? `signal ${signal}` : `exit code ${code}`;
      const line = logFile && existsSync(logFile) ? tellingLine(readFileSync(logFile, "utf8")) : "";
      resolve(line === "" ? how : `${how}: ${line}`);
    });
  });
}

/** The line of a program's output that says most about why it ended. */
export function tellingLine(output: string): string {
  const lines = output.trim().split("\n").slice(-TELLING_LINES);
  const telling = lines.findLast((line) => /\b(error|fatal)\b/i.test(line)) ?? lines.at(-1) ?? "";
  return telling.trim().slice(0, TELLING_CHARS);
}
