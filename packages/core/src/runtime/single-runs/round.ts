import { runBatch } from "../../dispatcher/batches/batch.ts";
import type { BatchResult } from "../../dispatcher/batches/batch-result.ts";
import { createInstanceCache } from "../../dispatcher/batches/instance-cache.ts";
import { settleResult } from "../../dispatcher/batches/settle-result.ts";
import { traceResults } from "../../dispatcher/batches/trace-work.ts";
import { fireTimerInIsolation } from "../../dispatcher/failures/try-alone.ts";
import type { DeliveryClaim } from "../../dispatcher/lanes/delivery-claim.ts";
import { AT_ONCE } from "../../dispatcher/lanes/lane.ts";
import type { Lanes } from "../../dispatcher/lanes/lanes.ts";
import type { LargeEvents } from "../../dispatcher/lanes/large-events.ts";
import { ALWAYS_EXPECTED } from "../../dispatcher/lanes/redelivery-watch.ts";
import type { TimerReader } from "../../dispatcher/lanes/timer-reader.ts";
import { createRelayRunner } from "../../dispatcher/relays/relay-runner.ts";
import type { ChangeSignal } from "../../kernel/change-signal.ts";
import type { Logger } from "../../kernel/logger.ts";
import { runCommand } from "../../operations/commands/run-command.ts";
import { advanceJobs } from "../../operations/jobs/advance-jobs.ts";
import { isToRelay, type Work } from "../../planner/work/work.ts";
import { abortEnded } from "../calls/abort-ended.ts";
import { changesLimited } from "../calls/limited-calls.ts";
import type { EngineAssembly } from "../engine-assembly.ts";
import type { EngineParts } from "../engine-parts.ts";
import { promoteScheduled } from "../time/promote-scheduled.ts";
import type { ShardKeeper } from "../upkeep/shard-keeper.ts";
import type { RoundBuffer } from "./round-buffer.ts";
import type { Tally } from "./run-result.ts";

const BATCH_MAX = 200;
/** Delay before held work is retried. */
const HOLD_MS = 500;
/** Commit options that disable caching, because another worker may have processed a lane between two rounds. */
const UNCACHED = { cache: createInstanceCache(0), redeliveries: ALWAYS_EXPECTED };

type CommandWork = Extract<Work, { readonly kind: "command" }>;
type BatchWork = Exclude<Work, CommandWork>;

/** The state of a runner. Lanes and calls persist across rounds. */
export interface RoundContext extends EngineAssembly {
  readonly lanes: Lanes;
  readonly stock: RoundBuffer;
  readonly largeEvents: LargeEvents;
  readonly loadBytesMax: number | undefined;
  readonly timers: TimerReader;
  readonly keeper: ShardKeeper;
  readonly claim: DeliveryClaim;
  readonly pollCommands: () => Promise<void>;
  /** Whether any call in flight can finish without a simulated clock being advanced. */
  readonly isAwaitingCalls: () => boolean;
  /** Raised when a call ends or starts waiting for a simulated clock. */
  readonly changes: ChangeSignal;
  readonly nowMs: () => number;
  readonly deliveriesMax: number;
  readonly logger: Logger;
  readonly notify: (result: BatchResult) => void;
}

/**
 * Run one round: the work that exists when it begins, and all follow-up work except the envelopes that it publishes.
 *
 * @param awaitsCalls - if false, the round ends once only service calls are left. A later round commits their results.
 */
export async function runRound(
  context: RoundContext,
  tally: Tally,
  awaitsCalls = true,
): Promise<void> {
  const shards = await loadDueWork(context, tally);
  let room = context.deliveriesMax;
  let roomAtTimerRead = room;
  /**
   * Reread the timers that were waiting for earlier deliveries, if any deliveries were handled since the last read.
   *
   * @returns whether the timers were read again
   */
  const readWaitingTimers = async (): Promise<boolean> => {
    if (room <= 0 || room === roomAtTimerRead || !context.timers.hasWaiting()) return false;
    roomAtTimerRead = room;
    await context.timers.read(shards);
    return true;
  };
  for (;;) {
    const loading = room > 0 ? context.largeEvents.load() : undefined;
    if (loading !== undefined) {
      await loading;
      continue;
    }
    const works = takeReady(context, room);
    room -= works.filter(({ kind }) => kind === "delivery").length;
    if (works.length > 0) {
      if (!(await perform(context, tally, works))) return;
    } else if (!awaitsCalls) {
      if (!(await context.stock.refill()) && !(await readWaitingTimers())) return;
    } else if (context.isAwaitingCalls()) {
      await (context.effects.shouldClaim() ? context.claimCalls(shards) : context.changes.wait());
    } else if (
      !(await context.stock.refill()) &&
      !(await readWaitingTimers()) &&
      !(await context.claimCalls(shards)) &&
      !(context.parts.gates.hasUnreportedOutcomes() && (await context.parts.gates.sync())) &&
      !(await runSuspectCall(context))
    ) {
      return;
    }
  }
}

/** @returns the leased shards */
async function loadDueWork(context: RoundContext, tally: Tally): Promise<readonly number[]> {
  const { stores, lanes, timers, effects, stock, keeper } = context;
  await promoteScheduled(stores.schedule);
  await context.parts.runSchedules();
  await keeper.balance();
  const shards = keeper.held();
  await effects.renew(lanes.heldEffectIds());
  await effects.releaseCallbacksOutside(shards);
  await effects.decideAbandoned();
  await context.parts.gates.sync();
  await context.startLostCalls();
  await stock.take();
  await timers.read(shards);
  const advanced = await advanceJobs(stores.jobs, { findSource: context.parts.sources.find });
  if (advanced.some(({ ended, handedOut }) => ended + handedOut > 0)) {
    tally.step();
  }
  await context.pollCommands();
  return shards;
}

/** Call it only when nothing else is in flight. @returns whether there was a suspected poison call to run */
async function runSuspectCall({ effects }: RoundContext): Promise<boolean> {
  const run = effects.nextSuspect();
  await run?.();
  return run !== undefined;
}

/** @param room - how many more deliveries this round may handle. At zero, only call results are taken. */
function takeReady(context: RoundContext, room: number): readonly Work[] {
  const { lanes, nowMs, isAwaitingCalls } = context;
  if (room <= 0 || context.effects.isBehind())
    return lanes.takeReady(BATCH_MAX, nowMs(), "results");
  const ready = lanes.takeReady(Math.min(room, BATCH_MAX), nowMs());
  if (ready.length > 0 || isAwaitingCalls()) return ready;
  const suspect = lanes.findSuspect(nowMs());
  return suspect === undefined ? [] : [lanes.take(suspect)];
}

/** @returns false if the stores are unreachable */
async function perform(
  context: RoundContext,
  tally: Tally,
  works: readonly Work[],
): Promise<boolean> {
  const batch: BatchWork[] = [];
  for (const work of works) {
    if (work.kind === "command") await executeCommand(context, tally, work);
    else batch.push(work);
  }
  if (batch.length === 0) return true;
  try {
    await withClaim(context, batch, () => commit(context, tally, batch));
    return true;
  } catch (error) {
    context.logger.warn("a batch could not be committed", { error });
    postponeAll(context, tally, batch);
    return false;
  }
}

async function commit(
  context: RoundContext,
  tally: Tally,
  batch: readonly BatchWork[],
): Promise<void> {
  const { parts, stores, lanes, stock, effects, limits, nowMs, notify, loadBytesMax } = context;
  const { env, prepareCharts } = parts;
  const offered = await offerRelays(parts, batch);
  const deps = { env, store: stores.lanes, prepareCharts, loadBytesMax, ...UNCACHED };
  const outcome = await runBatch(deps, offered, async () => undefined);
  traceResults(outcome.results);
  for (const result of outcome.results) {
    settleResult({ lanes, effects, nowMs: nowMs(), holdMs: HOLD_MS }, result);
    if (result.kind === "gone" && "delivery" in result.work) stock.discard();
    tally.add(result);
    notify(result);
  }
  for (const work of outcome.leftOver ?? []) lanes.putBack(work, AT_ONCE);
  effects.start(outcome.effects);
  // A round does not poll, so it would otherwise claim limited calls only after the calls in its memory had all ended.
  if (effects.room() === 0 && outcome.results.some((result) => changesLimited(limits, result)))
    effects.turns.reserve();
}

/** Publish the batch's relay deliveries, and return the batch with each of them replaced by its relay result. */
function offerRelays(
  { relays }: EngineParts,
  batch: readonly BatchWork[],
): Promise<readonly BatchWork[]> {
  const others = batch.filter((work) => !isToRelay(work));
  const deliveries = batch.filter(isToRelay).map(({ delivery }) => delivery);
  return new Promise((resolve) => {
    const offered: BatchWork[] = [];
    const settle = () => {
      if (offered.length === deliveries.length) resolve([...others, ...offered]);
    };
    const runner = createRelayRunner(relays, (delivery, outcome) => {
      offered.push({ kind: "relay-result", delivery, outcome });
      settle();
    });
    runner.offer(deliveries);
    settle();
  });
}

/**
 * Run `task` while the batch's deliveries are recorded as claimed by this worker. A suspected poison message is the
 * only item in its batch, and is recorded as running in isolation.
 */
async function withClaim(
  { claim, stores }: RoundContext,
  batch: readonly BatchWork[],
  task: () => Promise<void>,
): Promise<void> {
  const [only] = batch;
  if (only?.kind === "timer" && only.timer.deliveries > 1) {
    return fireTimerInIsolation(stores.lanes, only.timer, task);
  }
  const deliveries = batch.flatMap((work) => ("delivery" in work ? [work.delivery] : []));
  const [first] = deliveries;
  if (first !== undefined && first.deliveries > first.attempts) return claim.alone(first.id, task);
  const ids = deliveries.map(({ id }) => id);
  await claim.begin(ids);
  try {
    await task();
  } finally {
    claim.end(ids);
  }
}

/** Retry the whole batch later without counting an attempt, because a store outage is not the messages' fault. */
function postponeAll(
  { lanes, nowMs }: RoundContext,
  tally: Tally,
  batch: readonly BatchWork[],
): void {
  for (const work of batch) {
    lanes.putBack(work, nowMs() + HOLD_MS);
    if (work.kind === "delivery") tally.putOff(work.delivery);
  }
}

async function executeCommand(
  context: RoundContext,
  tally: Tally,
  work: CommandWork,
): Promise<void> {
  const { parts, effects, lanes, logger } = context;
  const { command } = work;
  try {
    effects.start(abortEnded(effects, await runCommand(parts.operations, command)).effects);
  } catch (error) {
    // The command stays claimed, and is claimed again when its lease expires.
    logger.warn("a command could not be performed", { commandId: command.id, error });
  }
  lanes.finish(work);
  tally.step();
}
