import path from "node:path";
import { stdout } from "node:process";
import { listEnvFiles } from "../../cli/env-mode.ts";
import {
  type ProcessOptions,
  type RunningProcess,
  startProcess,
} from "../processes/start-process.ts";
import { CannotStartError } from "../up/errors.ts";
import type { StackSettings } from "../up/stack-settings.ts";
import { readableLog } from "./readable-log.ts";
import { watchProject } from "./watch-project.ts";

/**
 * How long to wait for further changes before reloading, because editors and formatters write several times per save.
 */
const DEBOUNCE_MS = 100;
const LIFECYCLE_LOG = /\{.*"message":"worker (started|stopping)"/;

export interface ReloadOptions {
  readonly worker: ProcessOptions;
  readonly settings: Pick<StackSettings, "project" | "dataDir" | "variables" | "envMode">;
  /** Cancels the start of the first worker. */
  readonly signal: AbortSignal;
  /** Receives the worker's output and reload messages. */
  readonly print: (line: string) => void;
}

/**
 * Run a worker and replace it whenever the project changes. The old worker stops at once, so that no work runs code that has
 * been edited. Work waits in the database until a version loads.
 *
 * @throws {CannotStartError} if the first version does not start
 */
export async function startReloadingWorker(options: ReloadOptions): Promise<RunningProcess> {
  const { worker, settings, signal, print } = options;
  const note = (text: string) => print(`sagascope: ${text}`);
  let current: RunningProcess | undefined;
  let attempt = new AbortController();
  let debounce: NodeJS.Timeout | undefined;
  let queue: Promise<unknown> = Promise.resolve();
  let retired: Promise<unknown> = Promise.resolve();

  /** Stop the current worker. It finishes its calls in flight while the next one loads. */
  const retire = (): void => {
    const last = current;
    current = undefined;
    retired = Promise.all([retired, last?.stop()]);
  };
  const replace = async (cancel: AbortSignal): Promise<boolean> => {
    retire(); // the first worker is not cancelled by a change
    const [next] = await Promise.all([startWorker(options, cancel), watcher.followImports()]);
    if (next === undefined) return false;
    current = next;
    if (cancel.aborted) retire(); // the project changed again while its imports were listed
    void next.ended.then((how) => {
      if (current !== next) return;
      current = undefined;
      note(`the worker exited (${how}); save a file to restart it`);
    });
    await retired;
    return true;
  };
  const reload = (file: string) => {
    attempt = new AbortController();
    const cancel = attempt.signal;
    const change = `after a change to ${path.relative(worker.cwd, file)}`;
    queue = queue.then(async () => {
      if (cancel.aborted) return;
      const isStarted = await replace(cancel);
      if (cancel.aborted) return;
      note(
        isStarted
          ? `reloaded ${change}`
          : `reload failed ${change}; no worker runs until you fix the error`,
      );
    });
  };
  const watcher = await watchProject(
    {
      folder: worker.cwd,
      project: settings.project,
      dataDir: settings.dataDir,
      envFiles: listEnvFiles(settings.envMode),
    },
    {
      onChange: (file) => {
        attempt.abort(); // cancel a version that is still loading: it is out of date, and may never finish
        retire();
        clearTimeout(debounce);
        debounce = setTimeout(reload, DEBOUNCE_MS, file);
      },
      onError: (error) => note(`cannot watch for changes: ${error}`),
    },
  );

  let onStopped: (how: string) => void;
  const ended = new Promise<string>((resolve) => {
    onStopped = resolve;
  });
  const stop = async () => {
    await watcher.close();
    clearTimeout(debounce);
    attempt.abort();
    await queue;
    retire();
    await retired;
    onStopped("stopped");
  };

  queue = replace(signal);
  if (await queue) return { ended, stop };
  await stop();
  throw new CannotStartError("the worker did not start; fix the error above and try again");
}

/** Resolves to the worker once it has started, or to undefined if it exits or is cancelled first. */
function startWorker(
  { worker, settings, print }: ReloadOptions,
  cancel: AbortSignal,
): Promise<RunningProcess | undefined> {
  return new Promise((resolve) => {
    if (cancel.aborted) return resolve(undefined);
    const child = startProcess({
      ...worker,
      env: {
        ...worker.env,
        NODE_ENV: settings.variables.NODE_ENV ?? "development",
        SAGASCOPE_ROLLBACK_MS: settings.variables.SAGASCOPE_ROLLBACK_MS || "1200", // short, because undoing an edit counts as a rollback
        SAGASCOPE_HEALTH_PORT: "", // no health port, because two workers overlap during a reload
      },
      logFile: undefined,
      onLine: (line) => {
        const [, phase] = LIFECYCLE_LOG.exec(line) ?? [];
        if (phase === undefined) print(stdout.isTTY ? readableLog(line) : line);
        if (phase !== "started" || cancel.aborted) return;
        cancel.removeEventListener("abort", kill);
        resolve(child);
      },
    });
    const kill = () => void child.stop(0);
    cancel.addEventListener("abort", kill, { once: true });
    void child.ended.then(() => resolve(undefined));
  });
}
