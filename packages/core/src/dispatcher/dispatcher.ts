import { AsyncResource } from "node:async_hooks";
import type { Logger } from "../kernel/logger.ts";
import type { PlanEnvironment } from "../planner/plan-environment.ts";
import type { Work } from "../planner/work/work.ts";
import type { LaneStore } from "../ports/engine-store.ts";
import type { TakeStart } from "../ports/hand-over.ts";
import type { EffectRecord } from "../ports/records.ts";
import type { ShardFence } from "../ports/step-commit.ts";
import { createBatchScheduler } from "./batch-scheduler.ts";
import type { BatchResult } from "./batches/batch-result.ts";
import { createInstanceCache } from "./batches/instance-cache.ts";
import type { BatchWork, CommandWork } from "./batches/sort-work.ts";
import type { DispatcherLimits } from "./dispatcher-limits.ts";
import { type DispatcherProgress, describeWait } from "./dispatcher-progress.ts";
import type { EffectCalls } from "./effect-calls.ts";
import { createSuspectScheduler } from "./failures/suspect-scheduler.ts";
import { tryAlone } from "./failures/try-alone.ts";
import { createHandedStarts } from "./handed-starts.ts";
import { createDeliveryClaim } from "./lanes/delivery-claim.ts";
import { createLaneReader } from "./lanes/lane-reader.ts";
import { createLanes } from "./lanes/lanes.ts";
import { createLargeEvents } from "./lanes/large-events.ts";
import { createReadScheduler } from "./lanes/read-scheduler.ts";
import { createRedeliveryWatch } from "./lanes/redelivery-watch.ts";
import { shardChangeOf } from "./lanes/shard-change.ts";
import { createRelayOffers } from "./relays/relay-offers.ts";
import type { GatedRelay } from "./relays/relay-runner.ts";
import { createConditions, createOutage, createWakeTimer, oncePerTurn } from "./wake-ups.ts";
import { createWorkRunner } from "./work-runner.ts";

export interface DispatcherDependencies {
  readonly env: PlanEnvironment;
  readonly store: LaneStore;
  readonly prepareCharts: (chartIds: readonly number[]) => Promise<void>;
  readonly relays: ReadonlyMap<string, GatedRelay>;
  readonly logger: Logger;
  readonly limits: DispatcherLimits;
  readonly predictShard: (subject: string) => number | undefined;
  /** Executes an operator command in its lane, and returns the service calls that it created. */
  readonly runCommand: (work: CommandWork) => Promise<readonly EffectRecord[]>;
  /** Called with the result of each work item. An error thrown by the hook does not affect processing. */
  readonly onResult?: (result: BatchResult) => void;
}

/** The loop that reads deliveries and timers into lanes, and plans and commits their work. */
export interface Dispatcher {
  /** Replace the set of leased shards. Buffered deliveries of other shards are dropped. */
  setShards(shards: readonly ShardFence[]): void;
  /** The given shards that have no busy lane, and are therefore safe to release. */
  idleAmong(shards: readonly number[]): readonly number[];
  /** Request a read, because the store may have new deliveries. */
  poke(): void;
  /** Run the scheduler without reading, because other work may be ready. */
  wake(): void;
  add(work: Extract<Work, { readonly kind: "command" | "effect-result" }>): void;
  readonly takeStart: TakeStart;
  /** Finished service calls whose results are not committed yet. */
  heldEffectIds(): readonly string[];
  start(effects: EffectCalls): void;
  /** Stop taking work, except service call results. Resolves when nothing is in flight. */
  drain(): Promise<void>;
  /** Resolves when all submitted call results are committed, and no commit that may create calls is in flight. */
  settled(): Promise<void>;
  /** Stop retrying results that could not be committed. */
  close(): void;
  counts(): { readonly held: number; readonly busy: number };
  progress(): DispatcherProgress;
}

/** Connects the parts: `reads` fills the lanes, `batches` takes their due work, and `runner` commits and settles it. */
export function createDispatcher(deps: DispatcherDependencies): Dispatcher {
  const { store, limits, logger } = deps;
  const nowMs = () => performance.now();
  const lanes = createLanes();
  const cache = createInstanceCache(limits.cacheBytesMax);
  const redeliveries = createRedeliveryWatch(nowMs);
  const claim = createDeliveryClaim(store);
  const conditions = createConditions();
  const relayResults: BatchWork[] = []; // their lanes are already marked busy
  let shards: readonly ShardFence[] = [];
  let effects: EffectCalls | undefined;
  let isStopped = true;
  let isClosed = false;

  const largeEvents = createLargeEvents({
    store,
    lanes,
    inFlightBytes: limits.inFlightBytesMax,
    heldMax: limits.heldMax,
    nowMs,
    areCallsBehind: () => effects?.isBehind() === true,
  });
  const { envelopeBytesMax } = largeEvents;

  const isQuiet = (): boolean =>
    batches.inFlight() + runner.backgroundTasks() + offers.inFlight() + relayResults.length === 0;

  const trimCache = (): void => cache.trim(() => effects?.holdings(), lanes.isBusy);

  const pumpNow = (): void => {
    if (isClosed) return;
    if (batches.inFlight() === 0) trimCache(); // a call can end without a commit, as when it is retried
    if (!suspects.isAlone() && outage.isOver()) batches.startDue();
    if (!isStopped && outage.isOver())
      largeEvents.load()?.then(pump, (error) => failed("deliveries could not be read", error));
    scheduleDue();
    conditions.check();
  };

  /** Run `pumpNow` in the next event-loop turn, so that all work arriving in this turn is batched together. */
  const pump = oncePerTurn(pumpNow);

  const scheduleDue = (): void => {
    const next = lanes.nextDueMs(nowMs());
    if (next !== undefined) wakeTimer.wakeIn(Math.max(0, next - nowMs()));
  };

  const readAndPump = (): void => {
    reads.read(true);
    pump();
  };

  const wakeTimer = createWakeTimer(nowMs, readAndPump);
  const outage = createOutage(readAndPump);

  const failed = (message: string, error: unknown): void => {
    outage.begin();
    logger.warn(message, { error });
  };

  const starts = createHandedStarts({
    lanes,
    cache,
    redeliveries,
    envelopeBytesMax,
    findFence(subject) {
      // A start must not overtake the backlog of other subjects, or that backlog might never be processed.
      const isBehind = batches.dueCount() >= limits.batchMax;
      if (isStopped || isBehind || suspects.isAlone() || !outage.isOver()) return undefined;
      const own = deps.predictShard(subject);
      return shards.find(({ shard }) => shard === own);
    },
    // Bound, so that the batch and its service calls do not inherit the AsyncLocalStorage of the caller's request.
    onAdded: AsyncResource.bind(pump),
  });

  const offers = createRelayOffers({
    relays: deps.relays,
    claim,
    onResult: (result) => {
      relayResults.push(result);
      pump();
    },
  });

  const commitAlone = async (work: BatchWork): Promise<void> => {
    await batches.track(() => runner.commitAlone(work));
  };

  const suspects = createSuspectScheduler({
    lanes,
    nowMs,
    isQuiet,
    nextCall: () => effects?.nextSuspect(),
    tryAlone: (suspect) => tryAlone({ store, claim, offers, logger, handle: commitAlone }, suspect),
    onFailure: (work, error) => {
      failed(`a ${work.kind} could not be retried in isolation`, error);
      runner.putBack(work);
    },
    onEnd: pump,
  });

  const reader = createLaneReader({
    store,
    lanes,
    claim,
    cache,
    limits: { ...limits, envelopeBytesMax },
    nowMs,
    onRead: () => (isQuiet() ? pumpNow() : pump()), // an idle worker has nothing to batch with, so it starts immediately
    onOutage: (error) => failed("deliveries could not be read", error),
  });

  const reads = createReadScheduler({
    reader,
    lanes,
    sweepMs: limits.sweepMs,
    nowMs,
    canRead: () => !isStopped && outage.isOver(),
    hasBatchInFlight: () => batches.inFlight() > 0,
  });

  const runner = createWorkRunner({
    ...deps,
    lanes,
    cache,
    redeliveries,
    claim,
    starts,
    offers,
    relayResults,
    wakeTimer,
    nowMs,
    effects: () => effects,
    trimCache,
    onOutage: failed,
    onNewDeliveries: reads.poke,
    onBufferDropped: () => reader.discard(),
    onCommandEnd: oncePerTurn(() => reads.read(true)),
    onBackgroundEnd: pump,
  });

  const batches = createBatchScheduler({
    lanes,
    starts,
    suspects,
    relayResults,
    limits,
    nowMs,
    isStopped: () => isStopped,
    isQuiet,
    run: runner.run,
    onBatchEnd() {
      reads.readAfterBatch();
      pumpNow();
    },
  });

  return {
    setShards(next) {
      const { lost, hasGained } = shardChangeOf(shards, next);
      if (lost.length === 0 && !hasGained) return;
      shards = next;
      lanes.dropShards(new Set(lost.map(({ shard }) => shard)));
      if (lost.length > 0) cache.clear();
      reader.setShards(next, hasGained);
      pump(); // a suspect that other work was waiting for may have been dropped
    },
    idleAmong: (candidates) => candidates.filter((shard) => !lanes.isBusyIn(shard)),
    poke: reads.poke,
    wake: pump,
    takeStart: starts.add,
    add(work) {
      lanes.add(work);
      pump();
    },
    heldEffectIds: () => lanes.heldEffectIds(),
    start(calls) {
      effects = calls;
      isStopped = false;
      reads.startSweeps();
    },
    drain() {
      isStopped = true;
      reader.stop();
      starts.declineWaiting();
      reads.stopSweeps();
      return conditions.until(() => isQuiet() && !suspects.isAlone());
    },
    settled: () =>
      conditions.until(
        () => batches.inFlight() + runner.backgroundTasks() + lanes.heldEffectIds().length === 0,
      ),
    close() {
      isClosed = true;
    },
    counts: () => ({ held: lanes.heldDeliveries(), busy: lanes.busyLanes() }),
    progress() {
      const due =
        relayResults.length + Math.max(0, lanes.dueLaneCount(nowMs()) - largeEvents.pausedCount());
      const isIsolating = suspects.isAlone() || suspects.isResting() || offers.inFlight() > 0;
      return {
        settledCount: runner.settledCount(),
        waitsFor: describeWait({
          due,
          batches: batches.inFlight(),
          backgroundTasks: runner.backgroundTasks(),
          isIsolating,
        }),
      };
    },
  };
}
