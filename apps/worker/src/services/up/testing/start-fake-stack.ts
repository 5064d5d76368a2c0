import { type ChildProcess, spawn } from "node:child_process";
import path from "node:path";
import { createInterface } from "node:readline";
import { findBundled } from "../../../cli/testing/bundled-programs.ts";
import type { ReadyStack } from "../start-local-stack.ts";

const FAKE_STACK = path.join(import.meta.dirname, "fake-stack.ts");

export interface FakeStackOptions {
  /** The folder where the stack's parts write their process ids. */
  readonly dir: string;
  readonly dataDir: string;
  readonly port?: number;
  readonly databaseUrl?: string;
  /** The user to run as; defaults to the current user. */
  readonly uid?: number;
}

export interface StackEnd {
  readonly code: number | null;
  readonly stderr: string;
}

/** A local stack running in a separate process. */
export interface FakeStack {
  readonly process: ChildProcess;
  /** Rejects if the stack exits before it is ready. */
  readonly ready: Promise<ReadyStack>;
  readonly ended: Promise<StackEnd>;
  /** The stack's stderr output so far. */
  stderr(): string;
  stop(): Promise<StackEnd>;
}

export function startFakeStack(options: FakeStackOptions): FakeStack {
  const { dir, dataDir, port = 0, databaseUrl, uid } = options;
  const args = [findBundled(FAKE_STACK) ?? FAKE_STACK, dir, dataDir, String(port)];
  const stack = spawn(process.execPath, databaseUrl ? [...args, databaseUrl] : args, {
    cwd: dir,
    stdio: ["ignore", "pipe", "pipe"],
    ...(uid === undefined ? {} : { uid, gid: uid }),
  });
  let stderrText = "";
  stack.stderr.setEncoding("utf8").on("data", (text: string) => {
    stderrText += text;
  });
  const ended = new Promise<StackEnd>((resolve) => {
    stack.once("close", (code) => resolve({ code, stderr: stderrText }));
  });
  const ready = whenReady(stack, ended);
  ready.catch(() => {}); // avoid an unhandled rejection in tests that do not await `ready`
  return {
    process: stack,
    ready,
    ended,
    stderr: () => stderrText,
    stop: () => {
      stack.kill("SIGTERM");
      return ended;
    },
  };
}

function whenReady(stack: ChildProcess, ended: Promise<StackEnd>): Promise<ReadyStack> {
  return new Promise((resolve, reject) => {
    if (stack.stdout === null) return reject(new Error("the stack has no output"));
    createInterface({ input: stack.stdout }).once("line", (line) => resolve(JSON.parse(line)));
    void ended.then(({ stderr }) => reject(new Error(`the stack did not start: ${stderr}`)));
  });
}
