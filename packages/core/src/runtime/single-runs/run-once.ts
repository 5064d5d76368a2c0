import type { BatchResult } from "../../dispatcher/batches/batch-result.ts";
import type { DispatcherLimits } from "../../dispatcher/dispatcher-limits.ts";
import { createDeliveryClaim } from "../../dispatcher/lanes/delivery-claim.ts";
import { createLanes } from "../../dispatcher/lanes/lanes.ts";
import { createLargeEvents } from "../../dispatcher/lanes/large-events.ts";
import { createTimerReader } from "../../dispatcher/lanes/timer-reader.ts";
import type { Envelope } from "../../envelope/envelope.ts";
import { createChangeSignal } from "../../kernel/change-signal.ts";
import { systemClock } from "../../kernel/clock.ts";
import { InvalidConfigError } from "../../kernel/errors.ts";
import { defaultInFlightBytes, readBytesOf } from "../../kernel/in-flight-bytes.ts";
import { withRedactedLog } from "../../projects/redaction-rules.ts";
import { assembleEngine } from "../engine-assembly.ts";
import type { EnginePartsOptions } from "../engine-parts.ts";
import { NotQuietError } from "../errors.ts";
import { createProjectSinks } from "../outputs/project-sinks.ts";
import { createCommandPoller } from "../replays/command-poller.ts";
import { createShardKeeper } from "../upkeep/shard-keeper.ts";
import { handleEnvelope } from "./handle-envelope.ts";
import { type RoundContext, runRound } from "./round.ts";
import { createRoundBuffer } from "./round-buffer.ts";
import {
  createTally,
  EMPTY_RESULT,
  type HandleOutcome,
  isQuiet,
  joinResults,
  type RunResult,
} from "./run-result.ts";

/** The default number of concurrent service calls in a single run. */
export const DEFAULT_CONCURRENCY = 16;
export const DEFAULT_DELIVERIES_MAX = 1_000;
export const DEFAULT_ROUNDS_MAX = 1_000;
/** Maximum buffered deliveries. The same limit applies separately to due timers. */
const HELD_MAX = 10_000;
const TIMERS_READ_MAX = 500;

/** Service calls that are sleeping on a simulated clock, and so cannot finish until it advances. */
export interface Sleepers {
  count(): number;
  /** @param listener - called whenever a call starts sleeping */
  onSleep(listener: () => void): void;
}

/**
 * Options of a {@link OnceRunner}. `clock` decides when buffered work is due, and the stores' own clock decides when
 * stored work is.
 */
export interface OnceRunnerOptions extends EnginePartsOptions {
  /** Concurrent service calls; default 16. */
  readonly concurrency?: number;
  /** Maximum envelopes handled per run; default 1,000. */
  readonly deliveriesMax?: number;
  readonly limits?: Pick<DispatcherLimits, "inFlightBytesMax">;
  readonly sleepers?: Sleepers;
  /** Returns the ids of envelopes stored since the last call that have no consumer. */
  readonly takeIgnored?: () => readonly string[];
  /** Called with the result of each work item. An error thrown by the hook does not affect processing. */
  readonly onResult?: (result: BatchResult) => void;
}

/**
 * Runs an engine on demand, with the same plans, lanes, commits and service calls as the worker's loop. For task runners,
 * cron jobs and unit tests.
 */
export interface OnceRunner {
  /**
   * Process everything due now: pending envelopes, service calls, timers, operator commands and their follow-up work, except
   * envelopes they publish. Waits for service calls unless all of them are sleeping on a simulated clock. If called during a
   * run, it runs again afterwards.
   *
   * @throws {StoreUnavailableError} if the shards cannot be read; a later outage ends the run without using attempts
   */
  runOnce(): Promise<RunResult>;
  /**
   * Record one envelope, or its JSON text, and run once. Invalid text, or an envelope that cannot be stored, becomes a
   * dead letter. Lane order, deduplication and leases apply as usual: a lane held by another worker is left to that
   * worker.
   *
   * @param topic - default: the first topic with a route for the envelope's type, else the project's first topic
   * @returns the envelope's outcome; the worst one if it has several consumers
   * @throws {StoreUnavailableError} if a store outage prevents recording the envelope; an invalid envelope never throws
   */
  handle(envelope: Envelope | string, topic?: string): Promise<HandleOutcome>;
  /**
   * Run repeatedly until a run finds nothing to do.
   *
   * @throws {NotQuietError} if there is still something to do after `maxRounds` runs
   * @throws {InvalidConfigError} if `maxRounds` is not an integer of at least 1
   */
  runUntilQuiet(options?: { readonly maxRounds?: number }): Promise<RunResult>;
  /**
   * The time at which the next work buffered in the lanes is due. Scheduled work that is only in the stores is not
   * considered.
   */
  nextDueMs(): number | undefined;
  /** Whether a `fromCallback` actor is running. Such an actor keeps running between runs. */
  hasCallbacks(): boolean;
}

/**
 * Create a {@link OnceRunner}. The worker must already be registered with the stores.
 *
 * @throws {InvalidChartError} if a chart does not match its logic
 * @throws {InvalidConfigError} if `concurrency` or `deliveriesMax` is not an integer of at least 1
 */
export function createOnceRunner(options: OnceRunnerOptions): OnceRunner {
  return assembleOnceRunner(withRedactedLog(options)).runner;
}

/**
 * Create a runner and also return its state, for a caller that needs to renew the runner's leases and stop its calls.
 */
export function assembleOnceRunner(options: OnceRunnerOptions): {
  readonly runner: OnceRunner;
  readonly context: RoundContext;
  /** Like `runOnce`, but without waiting for service calls. It does nothing while another run waits for one. */
  runEnvelopes(): Promise<RunResult>;
} {
  const sinks = createProjectSinks(options.project, options.logger, options.onResult);
  const context = createRoundContext(options, sinks.onResult);
  let last: Promise<unknown> = Promise.resolve();
  let isAwaitingRun = false;

  const round = async (awaitsCalls = true): Promise<RunResult> => {
    const tally = createTally();
    for (const id of options.takeIgnored?.() ?? []) tally.ignore(id);
    isAwaitingRun = awaitsCalls;
    await runRound(context, tally, awaitsCalls).finally(() => {
      isAwaitingRun = false;
      return context.parts.sources.close();
    });
    if (options.project.machines.some(({ searchable }) => searchable?.length)) {
      await context.stores.upkeep.indexFields().catch((error: unknown) => {
        options.logger.warn("searchable fields could not be indexed", { error });
      });
    }
    // Wait for the sinks, because the process may exit after a run. On a simulated clock, do not: a sink may be waiting
    // for the test to advance it.
    if (options.sleepers === undefined) await sinks.settled();
    return tally.result();
  };
  /**
   * Runs are serialised. Otherwise a concurrent round could settle the envelope of a `handle` call, which would miss
   * its outcome.
   */
  const serially = <Result>(task: () => Promise<Result>): Promise<Result> => {
    const next = last.then(task, task);
    last = next;
    return next;
  };
  const runOnce = () => serially(() => round());
  // The caller may be the service call that the current run waits for, or a test that holds up that call.
  const runEnvelopes = async (): Promise<RunResult> =>
    isAwaitingRun && context.isAwaitingCalls() ? EMPTY_RESULT : serially(() => round(false));

  const { parts, stores } = context;
  const handling = {
    project: options.project,
    stores,
    capture: parts.env.capture,
    clock: parts.env.clock,
    round,
  };

  const runner: OnceRunner = {
    runOnce,
    handle: (envelope, topic) => serially(() => handleEnvelope(handling, envelope, topic)),
    async runUntilQuiet({ maxRounds = DEFAULT_ROUNDS_MAX } = {}) {
      requireCount("maxRounds", maxRounds);
      let total = EMPTY_RESULT;
      for (let rounds = 0; rounds < maxRounds; rounds += 1) {
        const result = await runOnce();
        total = joinResults(total, result);
        if (isQuiet(result)) return total;
      }
      throw new NotQuietError(maxRounds);
    },
    hasCallbacks: context.effects.hasCallbacks,
    nextDueMs: () => context.lanes.nextDueMs(context.nowMs()),
  };
  return { runner, context, runEnvelopes };
}

/** Create the state that persists across rounds. */
export function createRoundContext(
  options: OnceRunnerOptions,
  notify: RoundContext["notify"],
): RoundContext {
  const { logger, clock = systemClock, sleepers } = options;
  const { concurrency = DEFAULT_CONCURRENCY, deliveriesMax = DEFAULT_DELIVERIES_MAX } = options;
  requireCount("concurrency", concurrency);
  requireCount("deliveriesMax", deliveriesMax);
  const nowMs = () => clock.now().getTime();
  const changes = createChangeSignal();
  const lanes = createLanes();
  // On a simulated clock, the order of work must not depend on the heap, and a call that waits for memory may never start.
  const inFlightBytes =
    options.limits?.inFlightBytesMax ?? (sleepers ? undefined : defaultInFlightBytes());
  const assembly = assembleEngine(options, {
    followsStoreClock: false, // the caller's clock may be simulated
    concurrency,
    inFlightBytes: sleepers ? undefined : inFlightBytes,
    add: lanes.add,
    heldEffectIds: lanes.heldEffectIds,
    claimIn: () => undefined, // a round claims whenever it runs out of work
    onEnded: changes.raise,
    // Isolation waits for other calls, which on a simulated clock may never end.
    onSuspect: sleepers === undefined ? changes.raise : undefined,
  });
  const { parts, stores, effects } = assembly;
  const commands = createCommandPoller({
    ...parts.operations,
    logger,
    heldShards: () => keeper.held(),
    dispatcher: lanes,
    onEffects: () => undefined,
  });
  const largeEvents = createLargeEvents({
    store: stores.lanes,
    lanes,
    inFlightBytes,
    heldMax: HELD_MAX,
    nowMs,
    areCallsBehind: effects.isBehind,
  });
  const stock = createRoundBuffer(
    stores.lanes,
    lanes,
    nowMs,
    HELD_MAX,
    largeEvents.envelopeBytesMax,
  );
  const keeper = createShardKeeper(stores.workers, {
    idleAmong: (shards) => shards.filter((shard) => !lanes.isBusyIn(shard)),
    setShards: stock.setShards,
  });
  sleepers?.onSleep(changes.raise);
  return {
    ...assembly,
    lanes,
    stock,
    largeEvents,
    loadBytesMax: inFlightBytes && readBytesOf(inFlightBytes),
    timers: createTimerReader(stores.lanes, lanes, { readMax: TIMERS_READ_MAX, heldMax: HELD_MAX }),
    keeper,
    claim: createDeliveryClaim(stores.lanes),
    pollCommands: commands.poll,
    isAwaitingCalls: () => Math.min(concurrency, effects.activeCount()) > (sleepers?.count() ?? 0),
    changes,
    nowMs,
    deliveriesMax,
    logger,
    notify,
  };
}

function requireCount(setting: string, value: unknown): void {
  if (Number.isInteger(value) && (value as number) >= 1) return;
  const found = JSON.stringify(value);
  throw new InvalidConfigError(setting, `must be an integer of at least 1, got ${found}`);
}
