import type { Client } from "../../client/client.ts";
import type { BatchResult } from "../../dispatcher/batches/batch-result.ts";
import type { Envelope } from "../../envelope/envelope.ts";
import { createFeedRunner, type FeedRun } from "../../feeds/feed-runner.ts";
import { snapshotContext } from "../../instances/context-diff.ts";
import { createIdMinter } from "../../kernel/ids.ts";
import type { JsonObject } from "../../kernel/json.ts";
import { type Logger, silentLogger } from "../../kernel/logger.ts";
import { consoleWarnings, VALUE_LOST } from "../../kernel/lost-values.ts";
import {
  generateSealKey,
  parseSealKeys,
  type SealKeyRing,
} from "../../kernel/seal/seal-key-ring.ts";
import type {
  CommandRequest,
  InstanceRequest,
  LetterRequest,
} from "../../operations/commands/command-request.ts";
import { decodeForPlan } from "../../planner/work/delivery-work.ts";
import type { EngineInspection, LetterState } from "../../ports/engine-inspection.ts";
import type { EngineStores } from "../../ports/engine-stores.ts";
import type { InstanceRecord } from "../../ports/records.ts";
import type { ScheduledEvent } from "../../ports/schedule-store.ts";
import type { Project } from "../../projects/define-project.ts";
import { withRedactedLog } from "../../projects/redaction-rules.ts";
import { topicFor } from "../../runtime/single-runs/handle-envelope.ts";
import { runForever } from "../../runtime/single-runs/run-forever.ts";
import { assembleOnceRunner, type OnceRunnerOptions } from "../../runtime/single-runs/run-once.ts";
import {
  type HandleOutcome,
  isQuiet,
  joinResults,
  type RunResult,
  worstOutcome,
} from "../../runtime/single-runs/run-result.ts";
import { memoryFeedStores } from "../../stores/memory/feeds/memory-feed-stores.ts";
import { memoryInspection } from "../../stores/memory/inspection/memory-inspection.ts";
import { createMemoryDatabase, type MemoryDatabase } from "../../stores/memory/memory-database.ts";
import { memoryEngineStores } from "../../stores/memory/memory-engine-stores.ts";
import { requestCommand } from "../../stores/memory/operations/request-command.ts";
import {
  insertEvents,
  insertText,
  type PublishedCounts,
} from "../../stores/memory/outbox/publish-events.ts";
import { cancelScheduled, scheduleEvents } from "../../stores/memory/outbox/schedule-events.ts";
import { registerProject } from "../../stores/memory/projects/register-project.ts";
import { createMemoryClient } from "./memory-client.ts";
import { nextDueMs } from "./next-due.ts";
import { type SimulatedClock, simulatedClock } from "./simulated-clock.ts";

const LEASE_MS = 10_000;
const EFFECT_LEASE_MS = 15_000;

export interface MemoryEngineOptions {
  /** The simulated clock, which the test advances; default a new clock. */
  readonly clock?: SimulatedClock;
  /** Encrypts the original payloads of dead letters; default a new key. */
  readonly keys?: SealKeyRing;
  /** Share one database to run several engines of a project concurrently; give each a `workerId`. */
  readonly database?: MemoryDatabase;
  /** The name under which this engine holds leases. Default: `memory`. */
  readonly workerId?: string;
  /** Maximum concurrent service calls; default 16. */
  readonly concurrency?: number;
  /** Maximum envelopes handled in one run; default 1,000. */
  readonly deliveriesMax?: number;
  /** Receives log lines. Default: only warnings of lost values are printed. */
  readonly logger?: Logger;
  /** Called before each write to the engine's own database. Throw to roll back that commit. */
  readonly onWrite?: () => void;
  /** Wraps the stores, for fault injection. */
  readonly wrapStores?: (stores: EngineStores) => EngineStores;
  /** Called with the result of each work item, such as a delivery or a timer. Default: none. */
  readonly onResult?: (result: BatchResult) => void;
}

/** An instance with its context. */
export interface MemoryInstance extends InstanceRecord {
  readonly context: JsonObject;
}

/**
 * An in-memory engine for unit tests, which runs only when the test asks it to. It plans, commits and calls services
 * with the same code as a worker. The differences: the stores and the clock are replaced, work runs in sequential
 * passes instead of the worker's concurrent loop, and retries wait their maximum delay. A saga step's `retry` keeps
 * its jitter.
 */
export interface MemoryEngine {
  /** The project that the engine runs. */
  readonly project: Project;
  /** The engine's simulated clock. */
  readonly clock: SimulatedClock;
  /** The in-memory tables, which another engine can share. */
  readonly database: MemoryDatabase;
  /** Reads stored records, such as events, history and service calls. */
  readonly inspect: EngineInspection;
  /**
   * A client for this engine. `start` and `send` only store the event; `result`, `step` and `watch` run the engine, and a
   * timeout is simulated time. `cancel`, and `send` with `waitMs`, handle pending envelopes without advancing time or waiting
   * for service calls.
   */
  readonly client: Client;
  /** Publish envelopes to a topic, as an application would. They are not handled until the next run. */
  publish(topic: string, ...envelopes: readonly Envelope[]): Promise<PublishedCounts>;
  /** Schedule envelopes; `advance` publishes each when due. Scheduling with an existing key replaces that event. */
  schedule(...events: readonly ScheduledEvent[]): Promise<{ readonly keys: readonly string[] }>;
  /**
   * Cancel scheduled events by key.
   *
   * @returns the keys of the cancelled events
   */
  cancelScheduled(topic: string, ...keys: readonly string[]): Promise<readonly string[]>;
  /**
   * Record one envelope, or its JSON text, and run once. Text that is not an envelope is stored as an external writer might
   * store it, then dead-lettered.
   */
  handle(envelope: Envelope | string, topic?: string): Promise<HandleOutcome>;
  /** Process everything due now: envelopes, service calls, timers and operator commands, but not the envelopes they publish. */
  runOnce(): Promise<RunResult>;
  /** Run repeatedly until no work is left. @throws {NotQuietError} if work remains after `maxRounds` runs */
  runUntilQuiet(options?: { readonly maxRounds?: number }): Promise<RunResult>;
  /** Run one cycle of each feed, delivering all pending events. */
  runFeeds(): Promise<readonly FeedRun[]>;
  /** Run whenever there is work, until the signal aborts. */
  runForever(signal: AbortSignal): Promise<void>;
  /** Advance simulated time, running work in order as it becomes due. */
  advance(ms: number): Promise<RunResult>;
  findInstance(machineId: string, subject: string): Promise<MemoryInstance | undefined>;
  openLetters(): Promise<readonly LetterState[]>;
  /**
   * Submit an operator command for a dead letter or an instance; the next run performs it.
   *
   * @returns the command's id
   * @throws {ReplayRefusedError | OperationRefusedError} if the request is malformed, or has no reason and is not a dry run
   */
  request(request: MemoryRequest): string;
}

const DEFAULT_LOGGER: Logger = {
  ...silentLogger,
  warn(message, fields) {
    if (fields?.code === VALUE_LOST) consoleWarnings.warn(message, fields);
  },
};

type Unaddressed = "project" | "actor" | "target";

/** An operator request without the fields that the engine fills in. */
export type MemoryRequest =
  | (Omit<LetterRequest, Unaddressed> & LetterRequest["target"])
  | (Omit<InstanceRequest, Unaddressed | "kind"> & InstanceRequest["target"]);

/**
 * Create an in-memory engine.
 *
 * @throws {InvalidChartError} if a chart is malformed or does not match its logic
 * @throws {InvalidConfigError} if a setting is out of bounds
 */
export function createMemoryEngine(
  project: Project,
  options: MemoryEngineOptions = {},
): MemoryEngine {
  const clock = options.clock ?? simulatedClock();
  const { onWrite } = options;
  const database =
    options.database ?? createMemoryDatabase({ clock, ...(onWrite ? { onWrite } : {}) });
  const { keys = parseSealKeys(`k1:${generateSealKey()}`), logger = DEFAULT_LOGGER } = options;
  const worker = {
    project: project.name,
    workerId: options.workerId ?? "memory",
    leaseMs: LEASE_MS,
    effectLeaseMs: EFFECT_LEASE_MS,
  };
  const charts = registerProject(database, project);
  const own = memoryEngineStores(database, worker);
  const stores = options.wrapStores?.(own) ?? own;
  const inspect = memoryInspection(database);
  const missingVersions = new Map<number, string>();
  const settings: OnceRunnerOptions = {
    onMissingVersion: (chartId, why) => missingVersions.set(chartId, why),
    project,
    charts,
    stores,
    keys,
    clock,
    timers: clock,
    sleepers: clock,
    logger,
    newId: createIdMinter({ clock }),
    random: () => 1,
    feeds: memoryFeedStores(database, worker),
    takeIgnored: () => takeIgnored(database),
    ...(options.concurrency === undefined ? {} : { concurrency: options.concurrency }),
    ...(options.deliveriesMax === undefined ? {} : { deliveriesMax: options.deliveriesMax }),
    ...(options.onResult === undefined ? {} : { onResult: options.onResult }),
  };
  const { runner, runEnvelopes } = assembleOnceRunner(withRedactedLog(settings));
  const feeds = createFeedRunner({
    project,
    clock,
    timers: clock,
    keys,
    logger,
    stores: memoryFeedStores(database, worker),
    nowMs: () => clock.now().getTime(),
  });
  void own.workers.register({ host: "memory", pid: 0, version: "0", machines: [] });

  const advance = async (ms: number, isOver?: () => Promise<boolean>): Promise<RunResult> => {
    const untilMs = clock.now().getTime() + ms;
    let total = await runner.runUntilQuiet();
    for (;;) {
      if (await isOver?.()) return total;
      const dueMs = nextDueMs(database, clock, worker, runner.nextDueMs());
      if (dueMs === undefined || dueMs > untilMs) break;
      clock.advance(dueMs - clock.now().getTime());
      total = joinResults(total, await runner.runUntilQuiet());
    }
    clock.advance(untilMs - clock.now().getTime());
    return joinResults(total, await runner.runUntilQuiet());
  };

  return {
    project,
    clock,
    database,
    inspect,
    publish: async (topic, ...envelopes) =>
      insertEvents(
        database,
        envelopes.map((envelope) => ({ topic, envelope })),
        "received",
      ),
    schedule: async (...events) => scheduleEvents(database, events, "received"),
    cancelScheduled: async (topic, ...keys) => cancelScheduled(database, topic, keys),
    async handle(input, topic) {
      if (typeof input !== "string" || decodeForPlan(input).kind === "decoded") {
        return runner.handle(input, topic);
      }
      // The normal entry points reject this text, so insert it directly, as an external writer could.
      const id = insertText(database, project.name, topic ?? topicFor(project, ""), input);
      return worstOutcome(await runner.runOnce(), `delivery:${id}`) ?? "waiting";
    },
    runOnce: runner.runOnce,
    runUntilQuiet: runner.runUntilQuiet,
    runFeeds: feeds.runOnce,
    runForever: (signal) => runForever(runner, stores.wakeUps, signal),
    advance: (ms) => advance(ms),
    client: createMemoryClient({
      database,
      clock,
      advance,
      runPass: async () => !isQuiet(await runner.runOnce()),
      runEnvelopes: async () => !isQuiet(await runEnvelopes()),
      skipToNextWork(untilMs) {
        const dueMs = nextDueMs(database, clock, worker, runner.nextDueMs());
        if (dueMs !== undefined && dueMs <= untilMs) clock.advance(dueMs - clock.now().getTime());
      },
      lanes: own.lanes,
      hasCallbacks: runner.hasCallbacks,
      heldBecause: (chartId) => missingVersions.get(chartId),
    }),
    async findInstance(machineId, subject) {
      const key = { machineId, subject };
      const found = (await own.lanes.load([key], [])).instance(key);
      return found === undefined
        ? undefined
        : { ...found, context: snapshotContext(found.snapshot) };
    },
    openLetters: async () =>
      (await inspect.letters()).filter(({ resolution }) => resolution === undefined),
    request: (request) => requestCommand(database, toCommandRequest(request, project.name)),
  };
}

function toCommandRequest(request: MemoryRequest, project: string): CommandRequest {
  const { seen, machines } = request;
  const conditions = { ...(seen && { seen }), ...(machines && { machines }) };
  if ("letterId" in request) {
    const { letterId, ...rest } = request;
    return { ...rest, project, target: { letterId, ...conditions }, actor: "test" };
  }
  const { machineId, subject, ...rest } = request;
  const target = { machineId, subject, ...conditions };
  return { ...rest, kind: "instance", project, target, actor: "test" };
}

/** Return and clear the ids of the events that no consumer matched since the last call. */
function takeIgnored(database: MemoryDatabase): readonly string[] {
  return database.transaction(() => {
    const rows = database.untaken.rows();
    for (const { seq } of rows) database.untaken.remove(String(seq));
    return rows.map(({ id }) => id);
  });
}
