import { type ChildProcess, spawn } from "node:child_process";
import { closeSync, existsSync, openSync, readFileSync } from "node:fs";
import { execPath, platform } from "node:process";
import { createInterface } from "node:readline";
import { binUrl } from "../../installation.ts";
import { killTree, sendSignal } from "./running-process.ts";

const FOLLOW_PARENT = binUrl("follow-parent.mjs");
const EXIT_REASON_LINES = 30;
const EXIT_REASON_CHARS = 600;

export interface ProcessOptions {
  /** The program and its arguments, with Node's own options first. */
  readonly args: readonly string[];
  readonly cwd: string;
  readonly env: Readonly<Record<string, string | undefined>>;
  /**
   * The file that receives all of the program's output. With neither this nor `onLine`, the program inherits our stdout
   * and stderr.
   */
  readonly logFile?: string;
  /** Receives each line that the program prints, if there is no `logFile`. */
  readonly onLine?: (line: string) => void;
  /**
   * Handles each IPC message from the program. The result is sent as the reply, unless it is undefined. Must not
   * reject.
   */
  readonly onMessage?: (message: unknown) => Promise<object | undefined>;
  /** Append to the log file instead of overwriting it. */
  readonly keepsLog?: boolean;
  /** How long the program may take to stop before it is killed. */
  readonly stopMs?: number;
}

/** A running Node child process. */
export interface RunningProcess {
  /** Resolves to a description of how the process exited. Never rejects. */
  readonly ended: Promise<string>;
  /** Send SIGTERM and wait for the process to exit. After `stopMs`, send SIGKILL to it and its children. */
  stop(stopMs?: number): Promise<void>;
}

/**
 * Run a Node program that stops when this process exits, even if this process is killed: the child watches its IPC
 * channel. The child gets its own process group, so Ctrl-C in a terminal reaches only this process, which stops its
 * children in order.
 */
export function startProcess(options: ProcessOptions): RunningProcess {
  const child = spawnLogged(options);
  for (const input of [child.stdout, child.stderr]) {
    if (input && options.onLine) createInterface({ input }).on("line", options.onLine);
  }
  child.on("message", async (message) => {
    const answer = await options.onMessage?.(message);
    if (answer !== undefined) child.send(answer, () => undefined); // the child may have exited meanwhile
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
      // On Windows every signal kills at once, so send a message instead, and `follow-parent.mjs` raises SIGTERM inside
      // the child.
      if (platform === "win32") child.send({ raise: "SIGTERM" }, () => undefined);
      else sendSignal(pid, "SIGTERM");
      const killTimer = setTimeout(() => killTree(pid), stopMs);
      await ended;
      clearTimeout(killTimer);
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
      env: env as NodeJS.ProcessEnv, // cast because Next.js's types declare NODE_ENV as required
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
      const line =
        logFile && existsSync(logFile) ? findExitReasonLine(readFileSync(logFile, "utf8")) : "";
      resolve(line === "" ? how : `${how}: ${line}`);
    });
  });
}

/** The line of a program's output that best explains why it exited. */
export function findExitReasonLine(output: string): string {
  const lines = output.trim().split("\n").slice(-EXIT_REASON_LINES);
  const reason = lines.findLast((line) => /\b(error|fatal)\b/i.test(line)) ?? lines.at(-1) ?? "";
  return reason.trim().slice(0, EXIT_REASON_CHARS);
}
