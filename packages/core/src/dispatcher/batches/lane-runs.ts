import { jsonTextOf } from "../../instances/actors/tree-text.ts";
import type { Plan } from "../../planner/plan.ts";
import { type PreparedWork, planWork } from "../../planner/plan-work.ts";
import { laneOf } from "../../planner/work/work.ts";
import type { InstanceRecord } from "../../ports/records.ts";
import type { StepCommit } from "../../ports/step-commit.ts";
import { type InstanceCache, instanceAfter } from "./instance-cache.ts";
import { type LoadDependencies, loadUnknown } from "./load-batch.ts";
import { prepareAll } from "./prepare-work.ts";
import type { BatchWork } from "./sort-work.ts";

/**
 * The snapshot size, in JSON characters, from which an instance counts as large: rewriting its snapshot then costs more
 * than the rest of a step.
 */
const LARGE_LENGTH = 2_048;
/**
 * Time limit for planning a batch's runs (see {@link LaneRuns}), because planning blocks the event loop and delays the
 * batch's other lanes.
 */
const PLANNING_MS = 50;
/**
 * How long runs are disabled after one fails to commit. Without the pause, the faulty step would be planned again, and
 * fail the commit again, with each step queued before it.
 */
const PAUSE_MS = 5_000;

export interface PlannedWork {
  readonly item: PreparedWork;
  readonly plan: Plan;
}

/**
 * Forms runs. A run is several consecutive steps of one large instance in a single commit, so that the instance is
 * written only once. Each step keeps its own history row, receipt and settlement. The work after a run's first step
 * stays in its lane until it is committed.
 */
export interface LaneRuns {
  /** The queued work that may join this batch, or undefined if there is none. */
  find(batch: readonly BatchWork[], countMax: number): Followers | undefined;
}

/** Work that is queued behind its lane's current work item, and may join the same batch. */
export interface Followers {
  readonly works: readonly BatchWork[];
  /**
   * Return `planned` with each plan followed by the plans of its run. A run ends before the first work item that is not
   * a plain step (see `isPlain`).
   */
  extend(planned: readonly PlannedWork[]): Promise<readonly PlannedWork[]>;
  /** Report that the extended batch failed to commit. */
  failed(): void;
}

interface RunDependencies extends LoadDependencies {
  readonly store: LoadDependencies["store"] & Parameters<typeof prepareAll>[0]["store"];
  readonly cache: Pick<InstanceCache, "find">;
  /** The work queued behind `work` in its lane, in order. */
  readonly following: (work: BatchWork, countMax: number) => readonly BatchWork[];
  readonly nowMs: () => number;
}

export function createLaneRuns(deps: RunDependencies): LaneRuns {
  let pausedUntilMs: number | undefined;
  const failed = (): void => {
    pausedUntilMs = deps.nowMs() + PAUSE_MS;
  };
  return {
    find(batch, countMax) {
      if (pausedUntilMs !== undefined && deps.nowMs() < pausedUntilMs) return undefined;
      const byFirst = new Map<BatchWork, readonly BatchWork[]>();
      let room = countMax;
      for (const work of batch) {
        if (room <= 0) break;
        const following = deps.following(work, room);
        if (following.length === 0 || !isLarge(deps, work)) continue;
        byFirst.set(work, following);
        room -= following.length;
      }
      if (byFirst.size === 0) return undefined;
      const works = [...byFirst.values()].flat();
      return { works, extend: (planned) => extend(deps, planned, byFirst), failed };
    },
  };
}

/** Each item of a `forEach` asks about the same snapshot, which holds the whole list. */
const largeness = new WeakMap<object, boolean>();

function isLarge({ cache }: RunDependencies, work: BatchWork): boolean {
  const instance = cache.find(laneOf(work));
  if (typeof instance !== "object") return false;
  const snapshot = instance.snapshot as object;
  const answer = largeness.get(snapshot) ?? jsonTextOf(snapshot).length >= LARGE_LENGTH;
  largeness.set(snapshot, answer);
  return answer;
}

async function extend(
  deps: RunDependencies,
  planned: readonly PlannedWork[],
  byFirst: ReadonlyMap<BatchWork, readonly BatchWork[]>,
): Promise<readonly PlannedWork[]> {
  const untilMs = deps.nowMs() + PLANNING_MS;
  const all: PlannedWork[] = [];
  for (const first of planned) {
    all.push(first);
    let instance = instanceAfterPlain(first.plan);
    const receipts = new Set([first.plan.commit?.receipt?.key]);
    for (const work of byFirst.get(first.item.work) ?? []) {
      if (instance?.status !== "active" || deps.nowMs() > untilMs) break;
      const next = await planOn(deps, instance, work);
      const receipt = next?.plan.commit?.receipt?.key;
      instance = next && instanceAfterPlain(next.plan);
      if (!next || !instance || (receipt !== undefined && receipts.has(receipt))) break;
      receipts.add(receipt);
      all.push(next);
    }
  }
  return all;
}

/**
 * Plan a follower on the instance that the previous step produced. Returns undefined if planning fails; that failure is
 * handled later, when the work reaches the head of its lane.
 */
async function planOn(
  deps: RunDependencies,
  instance: InstanceRecord,
  work: BatchWork,
): Promise<PlannedWork | undefined> {
  try {
    const prepared = await prepareAll(deps, [work]);
    const loaded = await loadUnknown({ ...deps, cache: { find: () => instance } }, prepared);
    const [item] = prepared;
    return item && { item, plan: planWork(deps.env, item, loaded.work) };
  } catch {
    return undefined;
  }
}

function instanceAfterPlain({ outcome, commit }: Plan): InstanceRecord | undefined {
  if (outcome !== "processed" || commit?.instance === undefined) return undefined;
  return isPlain(commit) ? instanceAfter(commit, commit.instance) : undefined;
}

/**
 * Whether a step only adds rows and settles the work that caused it, and so may be part of a run. A store writes a
 * commit one kind of row at a time, not step by step. A step that cancels a call or replaces a timer could therefore
 * miss a row that an earlier step of the same commit wrote.
 */
function isPlain(commit: StepCommit): boolean {
  const { cancelledEffects, timers, cancelledTimers, deadLetters, audit, settlements } = commit;
  return (
    commit.conditions === undefined &&
    [cancelledEffects, timers, cancelledTimers, deadLetters, audit].every(
      ({ length }) => length === 0,
    ) &&
    settlements.every(({ kind }) => kind === "delivery-done" || kind === "effect-done")
  );
}
