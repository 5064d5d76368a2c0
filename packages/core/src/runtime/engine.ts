import type { InputReport } from "../dead-letters/input-report.ts";
import type { BatchResult } from "../dispatcher/batches/batch-result.ts";
import { createDispatcher, type Dispatcher } from "../dispatcher/dispatcher.ts";
import { type DispatcherLimits, withDefaultLimits } from "../dispatcher/dispatcher-limits.ts";
import { RESERVATION_MAX_MS } from "../effects/slot-turns.ts";
import type { FeedStores } from "../feeds/feed-stores.ts";
import type { Clock } from "../kernel/clock.ts";
import { every, type PeriodicTask } from "../kernel/every.ts";
import type { Logger } from "../kernel/logger.ts";
import type { SealKeyRing } from "../kernel/seal/seal-key-ring.ts";
import type { Share } from "../kernel/share.ts";
import { sleep } from "../kernel/wait.ts";
import { groupCommits } from "../operations/commands/group-commits.ts";
import { groupLoads } from "../operations/commands/group-loads.ts";
import { runCommand } from "../operations/commands/run-command.ts";
import { advanceJobs, hasMoved } from "../operations/jobs/advance-jobs.ts";
import { ABANDONED_RECHECK_MS } from "../ports/abandoned-call.ts";
import type { EngineStores } from "../ports/engine-stores.ts";
import type { HandOver } from "../ports/hand-over.ts";
import { HINT_GAP_MS } from "../ports/pending-calls.ts";
import type { ChartRecord, CommandRecord } from "../ports/records.ts";
import type { Project } from "../projects/define-project.ts";
import { intakesOfShare, undividedIntakesOf } from "../projects/project-of-share.ts";
import { withRedactedLog } from "../projects/redaction-rules.ts";
import { abortEnded } from "./calls/abort-ended.ts";
import { changesLimited, makesCallsDue } from "./calls/limited-calls.ts";
import { assembleEngine } from "./engine-assembly.ts";
import { createEngineFeeds } from "./engine-feeds.ts";
import { createEngineIntakes } from "./engine-intakes.ts";
import { requireConnections } from "./inputs/require-connections.ts";
import { createSealGuard } from "./inputs/seal-guard.ts";
import { createProjectSinks } from "./outputs/project-sinks.ts";
import { createCommandPoller } from "./replays/command-poller.ts";
import { promoteScheduled } from "./time/promote-scheduled.ts";
import { watchProgress } from "./upkeep/progress-watch.ts";
import type { EngineRetention } from "./upkeep/retention-task.ts";
import { createShardKeeper } from "./upkeep/shard-keeper.ts";
import { watchStore } from "./upkeep/store-watch.ts";
import { upkeepTasks } from "./upkeep/upkeep.ts";
import { createRegistration } from "./upkeep/worker-registration.ts";

/** The intervals of the engine's periodic tasks, and the lease duration of service calls. */
export interface EngineTimings {
  readonly balanceMs: number;
  readonly effectLeaseMs: number;
  readonly claimMs: number;
  readonly upkeepMs: number;
}

/** The default timings: call leases last 15 s, and shards are rebalanced every 2.5 s. */
export const DEFAULT_TIMINGS: EngineTimings = {
  balanceMs: 2_500,
  effectLeaseMs: 15_000,
  claimMs: 1_000,
  upkeepMs: 600_000,
};

/** Default for `stallMs`; longer than it takes to detect and replace a dead connection. */
const DEFAULT_STALL_MS = 30_000;
/** Extra time allowed for releasing leases, even after the stop deadline has passed. */
const RELEASE_MS = 3_000;
/** The part of that time in which the results of calls that ended just before the deadline are committed. */
const LAST_RESULTS_MS = 2_000;
/** How long a stop waits for work other than service calls, which another worker can repeat without harm. */
const HAND_OVER_MS = 5_000;

export const DEFAULT_EFFECT_CONCURRENCY = 256;
/**
 * Polling interval while a replay job is running. Polling paces the job's rate limit and detects that retried service
 * calls have ended.
 */
const JOB_POLL_MS = 50;

export interface EngineOptions {
  readonly project: Project;
  /** The registered current versions of the project's charts. */
  readonly charts: readonly ChartRecord[];
  readonly stores: EngineStores;
  /** The database's share of the subjects; undefined if it owns all of them. */
  readonly share?: Share | undefined;
  /** Required if the project has feeds. */
  readonly feeds?: FeedStores;
  /** How long finished data is kept. If undefined, nothing is deleted. */
  readonly retention?: EngineRetention;
  /** The keys that seal the originals of dead letters. If undefined, originals are not kept. */
  readonly keys: SealKeyRing | undefined;
  readonly logger: Logger;
  readonly host: string;
  readonly pid: number;
  readonly version: string;
  readonly clock?: Clock;
  readonly limits?: Partial<DispatcherLimits>;
  readonly timings?: Partial<EngineTimings>;
  readonly effectConcurrency?: number;
  /** How long the worker may make no progress before it releases its shards; default 30 s. */
  readonly stallMs?: number;
  readonly onResult?: (result: BatchResult) => void;
}

/** One worker's engine, which runs a project's dispatcher, effects, timers, feeds and operator commands. */
export interface Engine {
  /** @throws any error that prevents the engine from running. The engine is then stopped and cannot be restarted. */
  start(): Promise<void>;
  /**
   * Release everything but running service calls to other workers. Wait for those calls until the deadline, and then
   * release the unfinished ones. Idempotent.
   */
  stop(deadlineMs?: number): Promise<void>;
  counts(): { readonly held: number; readonly busy: number; readonly shards: number };
}

/** An engine that reports whether it can work. */
export interface MonitoredEngine extends Engine {
  status(): "ok" | "database-unavailable" | "stalled";
  /** False while the engine is stalled without a database outage, so that restarting its process may help. */
  isLive?(): boolean;
  /** Status reports for the engine's dead-letter sources and intakes. A broken input does not affect `status`. */
  inputs?(): readonly InputReport[];
}

/**
 * How long a stop waits for running service calls by default. With `RELEASE_MS`, it fits into the 30 s that Kubernetes
 * and ECS allow a process to stop.
 */
export const DEFAULT_STOP_MS = 25_000;
const VERSIONS_POLL_MS = 60_000;

/**
 * Create a worker's engine.
 *
 * @throws {InvalidChartError} if a chart does not match its logic
 * @throws {InvalidConfigError} if the project has feeds but no feed stores are passed
 */
export function createEngine(options: EngineOptions): MonitoredEngine {
  return createEngineWith(undefined, options);
}

/** {@link createEngine} for a worker whose process may also have clients. */
export function createEngineWith(
  handOver: HandOver | undefined,
  given: EngineOptions,
): MonitoredEngine {
  const options = withRedactedLog(given);
  const { logger, stallMs = DEFAULT_STALL_MS } = options;
  const timings = { ...DEFAULT_TIMINGS, ...options.timings };
  const dispatcherLimits = withDefaultLimits(options.limits);
  const feeds = createEngineFeeds(options);
  const watch = watchStore(options.stores.lanes, options.stores.name, logger);
  const registration = createRegistration(options.stores.workers, options);
  const stopped = new AbortController();
  const { parts, stores, effects, limits, startLostCalls, claimCalls } = assembleEngine(
    {
      ...options,
      stores: { ...options.stores, lanes: watch.lanes },
      // A report would register the worker again, after it has left.
      onMissingVersion: (chartId, why) =>
        stopped.signal.aborted ? undefined : registration.reportMissing(chartId, why),
    },
    {
      followsStoreClock: true,
      concurrency: options.effectConcurrency ?? DEFAULT_EFFECT_CONCURRENCY,
      inFlightBytes: dispatcherLimits.inFlightBytesMax,
      add: (work) => dispatcher.add(work),
      heldEffectIds: () => dispatcher.heldEffectIds(),
      claimIn: (delayMs) => claims.runIn(delayMs),
      onSuspect: () => dispatcher.wake(),
      onBacklog: () => claims.runIn(0),
      onActionsWaiting: () => actionTurns.runIn(0),
      onParked(commit) {
        claimHinted();
        if (handOver) for (const listener of handOver.listeners) listener(commit);
      },
    },
  );
  /** A hinted call is due at once, or when the gap after its previous lookup has passed. */
  const claimHinted = (): void => {
    claims.runIn(0);
    setTimeout(() => claims.runIn(0), HINT_GAP_MS).unref();
  };
  const { env, prepareCharts, relays } = parts;
  const operations = { ...parts.operations, lanes: groupLoads(groupCommits(stores.lanes)) };
  /** Wake the job runner when a replay job's command ends, so that the job issues its next commands immediately. */
  const wakeJob = ({ parameters }: CommandRecord): void => {
    if (parameters.jobId !== undefined) jobs.runIn(0);
  };
  const sinks = createProjectSinks(options.project, logger, options.onResult);
  const sealGuard = createSealGuard(options, env.capture);
  const ownIntakes = intakesOfShare(options.project, options.share, stores.intake.keepPartitions);
  const intakes = createEngineIntakes({
    project: { ...options.project, intakes: ownIntakes },
    stores,
    capture: sealGuard.capture,
    logger,
    clock: env.clock,
    keys: options.keys,
    sources: parts.sources,
    limits: options.limits,
    reportMs: 2 * timings.balanceMs,
    pollMs: timings.claimMs,
  });

  const dispatcher: Dispatcher = createDispatcher({
    env,
    store: intakes.lanes,
    prepareCharts,
    relays,
    logger,
    limits: dispatcherLimits,
    predictShard: options.stores.predictShard,
    async runCommand({ command }) {
      const outcome = await runCommand(operations, command);
      wakeJob(command);
      const kinds = outcome.commit?.settlements.map(({ kind }) => kind) ?? [];
      if (kinds.includes("effect-due") || kinds.includes("effect-revived")) claims.runIn(0);
      return abortEnded(effects, outcome).effects;
    },
    onResult(result) {
      if (limits.length > 0 && changesLimited(limits, result)) claims.runIn(0);
      if (makesCallsDue(result)) claims.runIn(0);
      const commit = result.kind === "committed" ? result.plan.commit : undefined;
      if (commit && handOver) for (const listener of handOver.listeners) listener(commit);
      sinks.onResult(result);
    },
  });
  const progress = watchProgress({
    store: watch,
    dispatcher: dispatcher.progress,
    stallMs,
    sampleMaxMs: 2 * timings.balanceMs,
  });
  const shards = createShardKeeper(stores.workers, dispatcher, { ...progress, watch, logger });
  const isLive = () => shards.stall()?.isOutage ?? true;
  let renewedAtMs = performance.now();
  const renewEffects = async () => {
    // Let the leases of results that cannot be committed expire, so that another worker repeats those calls.
    await effects.renew(isLive() ? dispatcher.heldEffectIds() : []);
    renewedAtMs = performance.now();
    await effects.releaseCallbacksOutside(shards.held());
  };
  const claimEffects = async (): Promise<void> => {
    const slow = setInterval(effects.turns.release, RESERVATION_MAX_MS);
    try {
      // After an outage our own leases may have expired. Renew them first, so that we do not claim our own running calls
      // again.
      if (performance.now() - renewedAtMs > timings.effectLeaseMs / 2) await renewEffects();
      await startLostCalls();
      if (shards.held().length > 0) await claimCalls(shards.held());
      else effects.turns.release();
    } catch (error) {
      effects.turns.release();
      throw error;
    } finally {
      clearInterval(slow);
    }
  };
  const claims: PeriodicTask = every(
    timings.claimMs,
    claimEffects,
    logger,
    "service calls could not be claimed",
  );
  const actionTurns: PeriodicTask = every(
    timings.claimMs,
    async () => void (await effects.deliverActions()),
    logger,
    "the order of actions could not be read",
  );
  const syncGates = async (): Promise<void> => {
    if (await parts.gates.sync()) claims.runIn(0);
  };
  const commands = createCommandPoller({
    ...operations,
    logger,
    heldShards: () => shards.held(),
    dispatcher,
    onEffects: () => claims.runIn(0),
    onAnswered: wakeJob,
  });
  const renewals: PeriodicTask = every(
    timings.effectLeaseMs / 3,
    renewEffects,
    logger,
    "leases could not be renewed",
  );
  const balances: PeriodicTask = every(
    timings.balanceMs,
    async () => {
      const before = shards.held();
      await shards.balance();
      const after = new Set(shards.held());
      if (before.some((shard) => !after.has(shard))) renewals.runIn(0); // releases the callbacks of those shards
      if (!shards.stall()) await registration.retry();
    },
    logger,
    "shards could not be balanced",
  );
  const promotions: PeriodicTask = every(
    timings.claimMs,
    async () => {
      promotions.runIn((await promoteScheduled(stores.schedule)) ?? timings.claimMs);
      promotions.runIn((await parts.runSchedules()) ?? timings.claimMs);
    },
    logger,
    "scheduled events could not be published",
  );
  const jobs: PeriodicTask = every(
    timings.claimMs,
    async () => {
      const runner = { heldShards: () => shards.held(), run: commands.run };
      const advanced = await advanceJobs(stores.jobs, { runner, findSource: parts.sources.find });
      if (advanced.some(hasMoved)) jobs.runIn(JOB_POLL_MS);
    },
    logger,
    "bulk replays could not be polled",
  );
  // Compile every version in use, so that an instance without code is reported as held before it has any work.
  const versions = every(
    VERSIONS_POLL_MS,
    async () => prepareCharts(await stores.charts.listRunningCharts()),
    logger,
    "the versions in use could not be read",
  );
  const repeated: readonly PeriodicTask[] = [
    ...upkeepTasks({ ...options, env, upkeepMs: timings.upkeepMs }, stopped.signal),
    versions,
    every(
      ABANDONED_RECHECK_MS,
      effects.decideAbandoned,
      logger,
      "abandoned calls could not be checked",
    ),
    balances,
    every(timings.claimMs, syncGates, logger, "gates and pauses could not be read"),
    promotions,
    every(timings.claimMs, () => commands.poll(), logger, "commands could not be read"),
    jobs,
    actionTurns,
    claims,
  ];
  let listening: { close(): Promise<void> } | undefined;
  let stopping: Promise<void> | undefined;

  const stop = async (deadlineMs: number): Promise<void> => {
    stopped.abort();
    const otherWorkMs = Math.min(deadlineMs, HAND_OVER_MS);
    const otherWork = startDeadline(otherWorkMs);
    const lastResults = startDeadline(deadlineMs + Math.min(deadlineMs, LAST_RESULTS_MS));
    const overtime = startDeadline(deadlineMs + RELEASE_MS);
    const bounded = (task: Promise<void> | undefined) => Promise.race([task, overtime]);
    const balanced = balances.stop();
    const quiet = Promise.all(repeated.map((task) => task.stop()));
    const intakesStopped = intakes.stop(); // events stored meanwhile are left to another worker
    const feedsStopped = feeds.stop(otherWorkMs);
    const callsEnded = effects.stop(deadlineMs); // first, so that no call starts with too little time left
    await Promise.race([dispatcher.drain(), otherWork]);
    await Promise.race([balanced, lastResults]); // wait, because a rebalance in flight could acquire shards again
    // From here on, other workers may take over. Calls that are still running finish under their own leases.
    await bounded(leave(stores, logger));
    // Not earlier: other workers treat a registered worker without this session as crashed, and repeat its calls.
    await bounded(listening?.close());
    await bounded(callsEnded);
    await Promise.race([dispatcher.settled(), lastResults]);
    dispatcher.close();
    await bounded(claims.stop());
    await bounded(effects.stop(0)); // also release the calls of the last results, and of a claim that was in flight
    const cleanup = Promise.race([startDeadline(otherWorkMs), lastResults]);
    await Promise.race([sinks.settled(), cleanup]);
    await bounded(feedsStopped);
    await Promise.race([intakesStopped, cleanup]);
    await bounded(parts.sources.close());
    await Promise.race([Promise.all([quiet, renewals.stop()]), cleanup]);
  };

  const begin = async (): Promise<void> => {
    await requireConnections(options.project, options.keys, logger, ownIntakes, intakes.startGroup);
    for (const problem of undividedIntakesOf(options.project, options.share))
      logger.warn("the project may be misconfigured", { problem });
    await registration.register();
    await sealGuard.check();
    await parts.gates.sync(); // before the first call, which a pause may forbid
    dispatcher.start(effects);
    const hasChildSagas = options.project.machines.some(
      ({ logic }) => logic.children !== undefined,
    );
    listening = await stores.wakeUps.listen(
      (about) => {
        if (stopped.signal.aborted) return;
        // A stalled worker announces each of its own heartbeats, so reacting to them would be an endless loop.
        if (about === "workers") return shards.stall() ? undefined : balances.runIn(0);
        if (typeof about === "object") return feeds.hint(about.topic);
        if (about === "hints") return claimHinted();
        if (about !== "commands") dispatcher.poke();
        if (about === "deliveries") return hasChildSagas ? claims.runIn(0) : undefined;
        commands.wake();
        jobs.runIn(0);
      },
      (backendPid) => {
        if (stopped.signal.aborted) return;
        feeds.hint(); // notifications may have been missed while disconnected
        registration.reportSession(backendPid);
      },
    );
    await shards.balance();
    for (const task of [...repeated, renewals]) task.start();
    versions.runIn(0);
    await feeds.start();
    intakes.start();
    if (handOver) handOver.takeStart = dispatcher.takeStart;
  };
  const end = (deadlineMs: number): Promise<void> => {
    stopping ??= stop(deadlineMs);
    return stopping;
  };

  return {
    async start() {
      try {
        await begin();
      } catch (error) {
        await end(0); // leave no background task running
        throw error;
      }
    },
    stop: (deadlineMs = DEFAULT_STOP_MS) => end(deadlineMs),
    status() {
      if (shards.stall()) return "stalled";
      return watch.isUnavailable() ? "database-unavailable" : "ok";
    },
    isLive,
    inputs: intakes.reports,
    counts: () => ({ ...dispatcher.counts(), shards: shards.held().length }),
  };
}

async function leave({ workers }: EngineStores, logger: Logger): Promise<void> {
  try {
    await workers.leave();
  } catch (error) {
    logger.warn("could not deregister the worker; others take over when its leases expire", {
      error,
    });
  }
}

function startDeadline(ms: number): Promise<void> {
  return sleep(ms, { ref: false });
}
