import type { Logger } from "../kernel/logger.ts";
import { laneOf, type Work } from "../planner/work/work.ts";
import type { DeliveryRecord, EffectRecord } from "../ports/records.ts";
import type { StepCommit } from "../ports/step-commit.ts";
import { type BatchDependencies, runBatch } from "./batches/batch.ts";
import { type BatchResult, callResultHook, createHeldWorkLog } from "./batches/batch-result.ts";
import type { InstanceCache } from "./batches/instance-cache.ts";
import { createLaneRuns, type Followers } from "./batches/lane-runs.ts";
import {
  dropsLaneBuffer,
  isRelayOutage,
  type ResultSettling,
  settleResult,
  shedRelayBacklog,
} from "./batches/settle-result.ts";
import { type BatchWork, type CommandWork, sortWork } from "./batches/sort-work.ts";
import { traceResults } from "./batches/trace-work.ts";
import { type DispatcherLimits, loadBytesMaxOf } from "./dispatcher-limits.ts";
import type { EffectCalls } from "./effect-calls.ts";
import type { HandedStarts } from "./handed-starts.ts";
import type { DeliveryClaim } from "./lanes/delivery-claim.ts";
import type { Lanes } from "./lanes/lanes.ts";
import type { RedeliveryWatch } from "./lanes/redelivery-watch.ts";
import type { RelayOffers } from "./relays/relay-offers.ts";
import type { WakeTimer } from "./wake-ups.ts";

/** Delay before held work is retried. */
const HOLD_MS = 500;

/** Runs the work that was taken from the lanes, and settles each result in its lane. */
export interface WorkRunner {
  /** Commit a batch. Its commands and relay deliveries run in the background. Work that fails is retried later. */
  run(works: readonly Work[]): Promise<void>;
  /** Commit one item whose claim is already stored. Rejects if the commit fails. */
  commitAlone(work: BatchWork): Promise<void>;
  /** Return work to its lane, to be retried after a delay. */
  putBack(work: Work): void;
  /** Relay claims and commands in flight. */
  backgroundTasks(): number;
  settledCount(): number;
}

export interface WorkRunnerDependencies
  extends Pick<BatchDependencies, "env" | "store" | "prepareCharts"> {
  readonly lanes: Lanes;
  readonly cache: InstanceCache;
  readonly redeliveries: RedeliveryWatch;
  readonly claim: DeliveryClaim;
  readonly starts: Pick<HandedStarts, "settle" | "fail">;
  readonly offers: Pick<RelayOffers, "offer">;
  /** Uncommitted relay results. The runner puts back those whose batch failed. */
  readonly relayResults: BatchWork[];
  readonly wakeTimer: WakeTimer;
  readonly limits: DispatcherLimits;
  readonly logger: Logger;
  readonly nowMs: () => number;
  /** Undefined until the dispatcher has started. */
  readonly effects: () => EffectCalls | undefined;
  readonly runCommand: (work: CommandWork) => Promise<readonly EffectRecord[]>;
  readonly onResult?: (result: BatchResult) => void;
  readonly trimCache: () => void;
  readonly onOutage: (message: string, error: unknown) => void;
  readonly onNewDeliveries: () => void;
  readonly onBufferDropped: () => void;
  readonly onCommandEnd: () => void;
  readonly onBackgroundEnd: () => void;
}

export function createWorkRunner(deps: WorkRunnerDependencies): WorkRunner {
  const { env, store, prepareCharts, cache, redeliveries, limits, logger, nowMs } = deps;
  const { lanes, claim, starts, offers, relayResults, wakeTimer, effects } = deps;
  let settledCount = 0;
  let backgroundTasks = 0;

  const logHeld = createHeldWorkLog(logger, nowMs);
  const batchDeps = {
    env,
    store,
    prepareCharts,
    cache,
    redeliveries,
    loadBytesMax: loadBytesMaxOf(limits),
  };
  const runs = createLaneRuns({ ...batchDeps, following: lanes.following, nowMs });

  const run = async (works: readonly Work[]): Promise<void> => {
    const { commands, toOffer, batch } = sortWork(works);
    for (const work of commands) void runInBackground(() => command(work));
    if (toOffer.length > 0) void runInBackground(() => relay(toOffer));
    if (batch.length === 0) return;
    const followers = runs.find(batch, limits.batchMax - batch.length);
    const ids = batch
      .concat(followers?.works ?? [])
      .filter((work) => work.kind === "delivery")
      .filter(({ delivery }) => delivery.unstored === undefined)
      .map(({ delivery }) => delivery.id);
    let left = batch;
    try {
      left = await commitBatch(batch, () => claim.begin(ids), followers);
      while (left.length > 0) left = await commitBatch(left, async () => undefined);
    } catch (error) {
      deps.onOutage("a batch could not be committed", error);
      for (const work of left) if (!starts.fail(work, error)) retryLater(work);
    } finally {
      claim.end(ids);
    }
  };

  /** @returns the work that did not fit into this commit */
  const commitBatch = async (
    batch: readonly BatchWork[],
    hold: () => Promise<void>,
    followers?: Followers,
  ): Promise<readonly BatchWork[]> => {
    const outcome = await runBatch(batchDeps, batch, hold, followers);
    traceResults(outcome.results);
    const settling = { lanes, effects: effects(), nowMs: nowMs(), holdMs: HOLD_MS };
    const isBufferCrowded = lanes.heldDeliveries() > limits.heldMax / 2;
    for (const result of outcome.results)
      settle(settling, isBufferCrowded ? shedRelayBacklog(result) : result);
    effects()?.start(outcome.effects);
    deps.trimCache();
    if (outcome.hasDeliveries) deps.onNewDeliveries();
    return outcome.leftOver ?? [];
  };

  /** An uncommitted relay result is requeued unchanged. Other work returns to its lane. */
  const retryLater = (work: BatchWork): void => {
    if (work.kind === "relay-result") relayResults.push(work);
    else putBack(work);
  };

  const putBack = (work: Work): void => lanes.putBack(work, nowMs() + HOLD_MS);

  const settle = (settling: ResultSettling, result: BatchResult): void => {
    if (starts.settle(result)) return;
    const { work } = result;
    settledCount += 1;
    callResultHook(deps.onResult, logger, result);
    if (result.kind === "held" && !isRelayOutage(result)) logHeld(work, result.why);
    settleResult(settling, result);
    // The lane's remaining deliveries are reread in order, so a read in flight is stale.
    if (dropsLaneBuffer(result)) deps.onBufferDropped();
    if (result.kind === "committed") wakeForTimers(result.plan.commit);
  };

  const wakeForTimers = (commit: StepCommit | undefined): void => {
    for (const timer of commit?.timers ?? []) wakeTimer.wakeIn(timer.delayMs);
  };

  const runInBackground = async (task: () => Promise<void>): Promise<void> => {
    backgroundTasks += 1;
    await task();
    backgroundTasks -= 1;
    deps.onBackgroundEnd();
  };

  /** Deliveries are sent once their claim is stored. Each result is committed with whichever batch is next. */
  const relay = async (deliveries: readonly DeliveryRecord[]): Promise<void> => {
    try {
      await offers.offer(deliveries);
    } catch (error) {
      deps.onOutage("a relay could not start", error);
      for (const delivery of deliveries) putBack({ kind: "delivery", delivery });
    }
  };

  const command = async (work: CommandWork): Promise<void> => {
    try {
      effects()?.start(await deps.runCommand(work));
    } catch (error) {
      logger.error("an operator's command failed", { lane: laneOf(work), error });
    }
    settledCount += 1;
    cache.drop(work.lane);
    lanes.finish(work);
    deps.onCommandEnd();
  };

  return {
    run,
    commitAlone: async (work) => void (await commitBatch([work], async () => undefined)),
    putBack,
    backgroundTasks: () => backgroundTasks,
    settledCount: () => settledCount,
  };
}
