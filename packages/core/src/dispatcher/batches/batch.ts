import { estimateLength } from "../../kernel/estimate-bytes.ts";
import { isInfrastructureError } from "../../kernel/infrastructure-error.ts";
import { resultText } from "../../kernel/result-texts.ts";
import type { Plan } from "../../planner/plan.ts";
import { type PreparedWork, planWork, planWriteFailure } from "../../planner/plan-work.ts";
import type { PlanningData } from "../../planner/planning-data.ts";
import { receiptKeysOf } from "../../planner/work/dedup.ts";
import { laneKey, laneOf } from "../../planner/work/work.ts";
import type { CommittedSteps, LaneStore } from "../../ports/engine-store.ts";
import { CommitConflictError } from "../../ports/errors.ts";
import type { EffectRecord } from "../../ports/records.ts";
import type { RedeliveryWatch } from "../lanes/redelivery-watch.ts";
import type { BatchResult } from "./batch-result.ts";
import type { InstanceCache } from "./instance-cache.ts";
import type { Followers, PlannedWork } from "./lane-runs.ts";
import { type LoadDependencies, type Loaded, load, loadUnknown } from "./load-batch.ts";
import { prepareAll } from "./prepare-work.ts";

export interface BatchOutcome {
  readonly results: readonly BatchResult[];
  readonly effects: readonly EffectRecord[];
  /** Whether the commit created deliveries to read. */
  readonly hasDeliveries: boolean;
  /** Work that was not started, because of `loadBytesMax`. The caller must run it as another batch. */
  readonly leftOver?: readonly LaneWork[];
}

export interface BatchDependencies extends LoadDependencies {
  readonly store: LaneStore;
  readonly cache: InstanceCache;
  readonly redeliveries: RedeliveryWatch;
}

type LaneWork = PreparedWork["work"];

/** Maximum commit attempts for a work item whose rows keep changing between read and write. */
const CONFLICT_ATTEMPTS_MAX = 3;

const NOTHING_WRITTEN: CommittedSteps = { effects: [], hasDeliveries: false };

/**
 * Load, plan and commit the work of several lanes together: first on cached instances and, after a conflict, on fresh
 * data. If the commit still fails, each item is run separately, so that one bad item does not affect the others.
 *
 * @param hold - records the claim before planning starts, so that a crash can be attributed to this work
 * @param followers - queued work that may join the batch; it appears in the results only if it was committed
 * @throws {StoreUnavailableError} if the store is unreachable; no attempt is counted
 */
export async function runBatch(
  deps: BatchDependencies,
  works: readonly LaneWork[],
  hold: () => Promise<void>,
  followers?: Followers,
): Promise<BatchOutcome> {
  const prepared = await prepareAll(deps, works);
  const [loaded] = await Promise.all([loadUnknown(deps, prepared), hold()]);
  const leftOut = withLargeResults(prepared, loaded.leftOut, deps.loadBytesMax);
  if (leftOut.length === 0) return runLoaded(deps, prepared, loaded, followers);
  const fitting = prepared.filter((item) => !leftOut.includes(item));
  const outcome = await runLoaded(deps, fitting, loaded, followers);
  return { ...outcome, leftOver: leftOut.map(({ work }) => work) };
}

/** `leftOut`, and the results of calls that come after `bytesMax` of other results. */
function withLargeResults(
  prepared: readonly PreparedWork[],
  leftOut: readonly PreparedWork[],
  bytesMax = Number.POSITIVE_INFINITY,
): readonly PreparedWork[] {
  let bytes = 0;
  return prepared.filter((item) => {
    const { work } = item;
    if (leftOut.includes(item)) return true;
    if (work.kind !== "effect-result" || work.outcome.kind !== "answered") return false;
    if (bytes >= bytesMax) return true;
    bytes += estimateLength(work.outcome.output);
    return false;
  });
}

async function runLoaded(
  deps: BatchDependencies,
  prepared: readonly PreparedWork[],
  loaded: Loaded,
  followers: Followers | undefined,
): Promise<BatchOutcome> {
  const known = prepared.map((item) => ({ item, plan: planSafely(deps, item, loaded.work) }));
  try {
    const planned = await replanUnverified(deps, known, loaded);
    return await (followers ? commitRuns(deps, planned, followers) : commit(deps, planned));
  } catch (error) {
    if (isOutage(error)) throw error;
    deps.redeliveries.seen();
    for (const { work } of prepared) deps.cache.drop(laneOf(work));
    const isDoubtful = error instanceof CommitConflictError && prepared.length > 1;
    return isDoubtful
      ? rerunOnFreshData(deps, prepared)
      : runEachSeparately(deps, prepared, error, prepared.length === 1);
  }
}

/**
 * Commit the batch together with its followers (see `LaneRuns`). If that fails for any reason other than an outage,
 * commit the batch without them.
 */
async function commitRuns(
  deps: BatchDependencies,
  planned: readonly PlannedWork[],
  followers: Followers,
): Promise<BatchOutcome> {
  const runs = await followers.extend(planned);
  try {
    return await commit(deps, runs);
  } catch (error) {
    if (isOutage(error) || runs.length === planned.length) throw error;
    followers.failed();
    return commit(deps, planned);
  }
}

async function commit(
  deps: BatchDependencies,
  planned: readonly PlannedWork[],
): Promise<BatchOutcome> {
  const commits = planned.map(({ plan }) => plan.commit).filter((one) => one !== undefined);
  const written = commits.length === 0 ? NOTHING_WRITTEN : await deps.store.commit(commits);
  deps.cache.keep(commits);
  return { results: planned.map(({ item, plan }) => resultOf(item, plan)), ...written };
}

/**
 * Replan, on fresh data, each outcome that writes no instance and that relied on a cached instance or skipped the
 * inbox. Only a step's commit checks revisions and receipts, so stale data would go undetected for those outcomes.
 * A second start and a possible repeat are replanned too, because only a fresh read includes what they may repeat.
 */
async function replanUnverified(
  deps: BatchDependencies,
  planned: readonly PlannedWork[],
  { fromCache, askedInbox }: Loaded,
): Promise<readonly PlannedWork[]> {
  const isDoubtful = ({ item, plan }: PlannedWork) =>
    plan.commit?.instance === undefined &&
    item.work.kind !== "relay-result" &&
    (plan.needsFullRead ||
      fromCache.has(laneKey(laneOf(item.work))) ||
      (!askedInbox && receiptKeysOf(item.dedup).length > 0));
  const doubtful = planned.filter(isDoubtful).map(({ item }) => item);
  if (doubtful.length === 0) return planned;
  const fresh = await load(deps, doubtful);
  return planned.map((known) =>
    isDoubtful(known) ? { item: known.item, plan: planSafely(deps, known.item, fresh) } : known,
  );
}

/**
 * Replan and commit the batch on fresh data. That resolves most conflicts, because it reveals redeliveries and changed
 * instances.
 */
async function rerunOnFreshData(
  deps: BatchDependencies,
  prepared: readonly PreparedWork[],
): Promise<BatchOutcome> {
  const fresh = await load(deps, prepared);
  const planned = prepared.map((item) => ({ item, plan: planSafely(deps, item, fresh) }));
  try {
    return await commit(deps, planned);
  } catch (error) {
    if (isOutage(error)) throw error;
    return runEachSeparately(deps, prepared, error, false);
  }
}

async function runEachSeparately(
  deps: BatchDependencies,
  prepared: readonly PreparedWork[],
  error: unknown,
  wasAlone: boolean,
): Promise<BatchOutcome> {
  const results: BatchResult[] = [];
  const effects: EffectRecord[] = [];
  let hasDeliveries = false;
  const first = wasAlone && !(error instanceof CommitConflictError) ? { error } : undefined;
  for (const [at, item] of prepared.entries()) {
    try {
      const outcome = await runAlone(deps, item, first);
      results.push(...outcome.results);
      effects.push(...outcome.effects);
      hasDeliveries ||= outcome.hasDeliveries;
    } catch (failure) {
      // Earlier items are already committed, so return them: their service calls must still be started.
      if (at === 0 || !isOutage(failure)) throw failure;
      return {
        results: [...results, ...prepared.slice(at).map(heldByOutage)],
        effects,
        hasDeliveries,
      };
    }
  }
  return { results, effects, hasDeliveries };
}

function heldByOutage({ work }: PreparedWork): BatchResult {
  return { kind: "held", work, why: "the store is unavailable" };
}

async function runAlone(
  deps: BatchDependencies,
  item: PreparedWork,
  failure: { readonly error: unknown } | undefined,
): Promise<BatchOutcome> {
  // Try a timer's failed write once more before dead-lettering it, because timers, unlike deliveries, are not retried
  // later with backoff.
  let repeats = item.work.kind === "timer" ? 1 : 0;
  let failed = repeats > 0 ? undefined : failure;
  for (let tries = 0; tries < CONFLICT_ATTEMPTS_MAX; tries += 1) {
    const fresh = await load(deps, [item]);
    const plan =
      failed === undefined
        ? planSafely(deps, item, fresh)
        : planWriteFailure(deps.env, item, fresh, failed.error);
    try {
      return await commit(deps, [{ item, plan }]);
    } catch (error) {
      if (isOutage(error)) throw error;
      if (error instanceof CommitConflictError) continue;
      if (failed !== undefined) {
        return {
          ...NOTHING_WRITTEN,
          results: [{ kind: "held", work: item.work, why: String(error) }],
        };
      }
      if (repeats > 0) repeats -= 1;
      else failed = { error };
    }
  }
  return { ...NOTHING_WRITTEN, results: [{ kind: "gone", work: item.work }] };
}

/**
 * Plan a work item, and turn an exception into a failure plan for that item. Planning throws only on an engine bug,
 * which must not stop the other lanes of the batch.
 */
function planSafely(deps: BatchDependencies, item: PreparedWork, loaded: PlanningData): Plan {
  try {
    cacheResultText(item.work);
    return planWork(deps.env, item, loaded);
  } catch (error) {
    return planWriteFailure(deps.env, item, loaded, error);
  }
}

/** A context shares only a result whose text is cached. The call's runner has left that undone if memory was short. */
function cacheResultText(work: LaneWork): void {
  if (work.kind !== "effect-result" || work.outcome.kind !== "answered") return;
  if (Object.isFrozen(work.outcome.output)) resultText(work.outcome.output);
}

function isOutage(error: unknown): boolean {
  return isInfrastructureError(error) && !(error instanceof CommitConflictError);
}

function resultOf({ work, span }: PreparedWork, plan: Plan): BatchResult {
  if (plan.outcome !== "held") {
    return { kind: "committed", work, plan, span };
  }
  const { why = "held", isElsewhere } = plan;
  return { kind: "held", work, why, ...(isElsewhere === undefined ? {} : { isElsewhere }) };
}
