import { StoreUnavailableError } from "../../kernel/errors.ts";
import { groupCalls } from "../../kernel/group-calls.ts";
import { laneKey } from "../../planner/work/work.ts";
import type { CommittedSteps, LaneStore } from "../../ports/engine-store.ts";
import { createCommitGroup } from "../../ports/family-members.ts";
import type { StepCommit } from "../../ports/step-commit.ts";

/**
 * The most requests in one transaction. The transaction locks the single head of the audit chain, which blocks other
 * writers.
 */
const GROUP_SIZE_MAX = 200;
/** The fewest waiting requests that justify a second transaction while one is in flight. */
const CONCURRENT_GROUP_MIN = 100;

type Request = readonly StepCommit[];

/**
 * Wrap a store so that operator commands share transactions: commits from one event-loop turn, and those that arrive
 * while a commit is in flight, are grouped. Each commit appends to the audit chain, so separate commits would be
 * serialized, including their disk flushes. If a group fails, each commit is retried alone, so that one failure does
 * not affect the others.
 */
export function groupCommits(store: LaneStore): LaneStore {
  return {
    ...store,
    commit: groupCalls({
      run: (requests) => commitTogether(store, requests),
      choose: chooseDistinctLanes,
      groupsMax: 2,
      besideMin: CONCURRENT_GROUP_MIN,
      isShared: (error) => error instanceof StoreUnavailableError,
    }),
  };
}

/**
 * Choose at most one request per lane for a transaction, the earliest first, and none that depends on an earlier one.
 * Dead letters without a subject have no lane.
 */
function chooseDistinctLanes(waiting: readonly Request[]): readonly number[] {
  const lanes = new Set<string>();
  const admits = createCommitGroup();
  const chosen: number[] = [];
  for (const [at, request] of waiting.entries()) {
    const own = request.filter(({ subject }) => subject !== "").map(laneKey);
    if (chosen.length === GROUP_SIZE_MAX || own.some((lane) => lanes.has(lane))) continue;
    if (!request.every(admits)) continue;
    for (const lane of own) lanes.add(lane);
    chosen.push(at);
  }
  return chosen;
}

/**
 * Commit several requests in one transaction.
 *
 * @returns for each request, only the effects of its own lanes
 */
async function commitTogether(
  store: LaneStore,
  requests: readonly Request[],
): Promise<readonly CommittedSteps[]> {
  const { effects, hasDeliveries } = await store.commit(requests.flat());
  return requests.map((request) => {
    const lanes = new Set(request.map(laneKey));
    return { effects: effects.filter((effect) => lanes.has(laneKey(effect))), hasDeliveries };
  });
}
