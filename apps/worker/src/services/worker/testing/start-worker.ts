import { type ChildProcess, spawn } from "node:child_process";
import { env, execPath } from "node:process";
import { fileURLToPath } from "node:url";
import { BUNDLED_CLI, findBundled, SOURCE_CLI } from "../../../cli/testing/bundled-programs.ts";

const CRASH_PROJECT = new URL("./crash-project.ts", import.meta.url);
/**
 * Settings that make other workers detect a killed worker immediately. The lease keeps its default length, so that a
 * slow worker on a busy machine is not considered dead.
 */
const QUICK_TAKEOVER = { SAGASCOPE_HEARTBEAT_MS: "200", SAGASCOPE_SESSION_GRACE_MS: "0" };

/** A real worker in a separate process. */
export interface WorkerProcess {
  readonly pid: number;
  /** Resolves when the worker logs that it has started. */
  readonly started: Promise<void>;
  /** Resolves to the exit code, or the signal that killed the process. */
  readonly ended: Promise<number | NodeJS.Signals>;
  isRunning(): boolean;
  /** Send SIGKILL and wait for the process to exit. */
  kill(): Promise<void>;
  /** Send SIGTERM. */
  terminate(): void;
  /** The worker's output so far. */
  output(): string;
  /** Send a message to an `application`. It is lost if the process has exited. */
  send(message: object): void;
  readonly messages: readonly unknown[];
}

/**
 * Start `sagascope worker` on a test project.
 *
 * @param settings - extra environment variables
 * @param application - a bundled program that embeds the worker, to run instead of the CLI
 */
export function startWorker(
  databaseUrl: string,
  servicesUrl: string,
  project: URL = CRASH_PROJECT,
  settings: Readonly<Record<string, string>> = {},
  application?: URL,
): WorkerProcess {
  const bundled = findBundled(fileURLToPath(project));
  const program = application && findBundled(fileURLToPath(application));
  const variables = {
    ...settings,
    DATABASE_URL: databaseUrl,
    SAGASCOPE_PROJECT: bundled ?? fileURLToPath(project),
    TEST_SERVICES_URL: servicesUrl,
  };
  const cli = bundled ? BUNDLED_CLI : SOURCE_CLI;
  return spawnWorker(program ?? cli, variables, program ? "ipc" : "ignore");
}

/** Run a program's `worker` command. */
export function spawnWorker(
  program: string,
  variables: Readonly<Record<string, string>>,
  channel: "ipc" | "ignore" = "ignore",
): WorkerProcess {
  const child = spawn(execPath, [program, "worker"], {
    env: { ...env, ...QUICK_TAKEOVER, ...variables },
    stdio: ["ignore", "pipe", "pipe", channel],
  });
  const messages: unknown[] = [];
  child.on("message", (message) => messages.push(message));
  let text = "";
  const ended = new Promise<number | NodeJS.Signals>((resolve) => {
    child.once("close", (code, signal) => resolve(code ?? signal ?? -1));
  });
  const started = new Promise<void>((resolve, reject) => {
    const listen = (chunk: Buffer) => {
      text += chunk;
      if (text.includes("worker started")) resolve();
    };
    child.stdout?.on("data", listen);
    child.stderr?.on("data", listen);
    void ended.then((how) => reject(new Error(`the worker ended with ${how}: ${text}`)));
  });
  started.catch(() => undefined); // callers that await `started` still see the error
  return {
    pid: child.pid ?? -1,
    started,
    ended,
    isRunning: () => isRunning(child),
    kill: async () => {
      child.kill("SIGKILL");
      await ended;
    },
    terminate: () => void child.kill("SIGTERM"),
    output: () => text,
    send: (message) => void child.send(message, () => undefined),
    messages,
  };
}

function isRunning({ exitCode, signalCode }: ChildProcess): boolean {
  return exitCode === null && signalCode === null;
}
