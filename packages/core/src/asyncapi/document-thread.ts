import { once } from "node:events";
import { Worker } from "node:worker_threads";
import { loadExtra } from "../kernel/load-extra.ts";
import { THREAD_SOURCE } from "./document-thread-source.ts";
import { InvalidDocumentError } from "./errors.ts";
import type { AsyncapiProblem } from "./validate-asyncapi.ts";

/** A document as the official parser serializes it for its viewer, or its errors. */
export interface ParsedAsyncapi {
  readonly parsed: string | undefined;
  readonly problems: readonly AsyncapiProblem[];
}

interface Jobs {
  yaml(input: { text: string; options: object }): unknown;
  line(input: { text: string; path: readonly string[] }): number;
  toYaml(json: string): string;
  convert(json: string): string;
  validate(json: string): readonly AsyncapiProblem[];
  parse(json: string): ParsedAsyncapi;
}

const LIBRARIES: Readonly<Record<keyof Jobs, string>> = {
  yaml: "yaml",
  toYaml: "yaml",
  line: "yaml",
  convert: "@asyncapi/converter",
  validate: "@asyncapi/parser",
  parse: "@asyncapi/parser",
};
const JOB_SECONDS_MAX = 120;
const HEAP_MB_MAX = 1_024;
const IDLE_MS = 30_000;

let thread: Worker | undefined;
let idleTimer: NodeJS.Timeout | undefined;
let queue: Promise<unknown> = Promise.resolve();

/**
 * Run a CPU-heavy step on a worker thread, so that the process keeps serving requests. Jobs run one at a time.
 *
 * @throws {InvalidDocumentError} if the job runs out of time or memory
 * @throws {MissingExtraError} if its library is not installed
 */
export function inThread<Job extends keyof Jobs>(
  job: Job,
  input: Parameters<Jobs[Job]>[0],
): Promise<ReturnType<Jobs[Job]>> {
  const library = LIBRARIES[job];
  const result = queue.then(() => loadExtra(library, () => run({ job, library, input })));
  queue = result.then(
    () => undefined,
    () => undefined,
  );
  return result as Promise<ReturnType<Jobs[Job]>>;
}

/** Parse a self-contained document with the official parser, without blocking the event loop. */
export function parseAsyncapiInThread(json: string): Promise<ParsedAsyncapi> {
  return inThread("parse", json);
}

/** Write a JSON document as YAML, without blocking the event loop. */
export function toYamlInThread(json: string): Promise<string> {
  return inThread("toYaml", json);
}

async function run(request: object): Promise<unknown> {
  clearTimeout(idleTimer);
  thread ??= start();
  thread.ref();
  thread.postMessage(request);
  const signal = AbortSignal.timeout(JOB_SECONDS_MAX * 1_000);
  const [{ result, error }] = await once(thread, "message", { signal }).catch((cause) => {
    stop();
    if (!signal.aborted && cause.code !== "ERR_WORKER_OUT_OF_MEMORY") throw cause;
    const limit = signal.aborted ? `${JOB_SECONDS_MAX} seconds` : `${HEAP_MB_MAX} MB of memory`;
    throw new InvalidDocumentError("", `needs more than ${limit} to process`, { cause });
  });
  thread?.unref();
  idleTimer = setTimeout(stop, IDLE_MS).unref();
  if (error) throw Object.assign(new Error(error.message), { code: error.code });
  return result;
}

function start(): Worker {
  const options = {
    eval: true,
    execArgv: [],
    workerData: import.meta.url, // the thread resolves packages from this path; the file need not exist
    resourceLimits: { maxOldGenerationSizeMb: HEAP_MB_MAX },
  };
  // Use `Reflect.construct`, because bundlers treat the first argument of `new Worker(…)` as a file to bundle.
  const started: Worker = Reflect.construct(Worker, [THREAD_SOURCE, options]);
  return started.on("error", () => {
    if (thread === started) stop();
  });
}

function stop(): void {
  void thread?.terminate();
  thread = undefined;
}
