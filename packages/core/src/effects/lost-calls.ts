import type { EffectCalls } from "../dispatcher/effect-calls.ts";
import { StoreUnavailableError } from "../kernel/errors.ts";
import { laneKey } from "../planner/work/work.ts";
import type {
  CommittedSteps,
  EffectStore,
  InstanceKey,
  LaneChoice,
  LaneStore,
} from "../ports/engine-store.ts";
import type { EffectRecord } from "../ports/records.ts";
import type { StepCommit } from "../ports/step-commit.ts";

/**
 * Finds calls that a commit or claim leased to this worker although the store's response was lost, so that the worker
 * holds their leases without knowing it. Otherwise the calls would wait for their leases to expire, and a lost claim
 * would cost them an attempt.
 */
export interface LostCalls<Stores> {
  /** The wrapped stores. Every commit and claim must go through them. */
  readonly stores: Stores;
  /** Wrap the runner. Every call returned by a commit, a claim or `find` must be started through the wrapper. */
  startThrough<Runner extends Pick<EffectCalls, "start">>(runner: Runner): Runner;
  /**
   * Re-lease the lost calls. Searches and commits of a lane exclude each other, so that new calls are not mistaken for
   * lost ones: a committing lane is left to the next search, and a commit waits for a search of its lane. Must not run
   * concurrently with a claim.
   *
   * @param knownIds - calls that are running, waiting to run, or finished with an uncommitted result
   * @throws {StoreUnavailableError} if the store is unreachable; the next `find` searches the same lanes
   */
  find(knownIds: readonly string[]): Promise<readonly EffectRecord[]>;
}

interface WatchedStores {
  readonly lanes: LaneStore;
  readonly effects: EffectStore;
}

/** A search in flight. */
interface Search {
  readonly lanes: LaneChoice;
  readonly ended: Promise<void>;
}

/** @param onDoubt - called when a write may have succeeded although its response was lost */
export function createLostCalls<Stores extends WatchedStores>(
  stores: Stores,
  onDoubt: () => void = () => undefined,
): LostCalls<Stores> {
  const { lanes, effects } = stores;
  const lanesToSearch = new Map<string, InstanceKey>();
  const committing = new Set<readonly InstanceKey[]>();
  const notYetStarted = new Set<string>(); // ids that the store returned and the runner has not started yet
  let mustSearchAllLanes = false;
  let search: Search | undefined;

  const noteArrival = (arrived: readonly EffectRecord[]): readonly EffectRecord[] => {
    for (const { id } of arrived) notYetStarted.add(id);
    return arrived;
  };

  const markForSearch = (names: readonly InstanceKey[]): void => {
    for (const { machineId, subject } of names) {
      lanesToSearch.set(laneKey({ machineId, subject }), { machineId, subject });
    }
  };

  const commit = async (commits: readonly StepCommit[]): Promise<CommittedSteps> => {
    while (search !== undefined && isAmong(commits, search.lanes)) await search.ended;
    committing.add(commits);
    try {
      const committed = await lanes.commit(commits);
      noteArrival(committed.effects);
      return committed;
    } catch (error) {
      const calling = commits.filter(createsCalls);
      if (error instanceof StoreUnavailableError && calling.length > 0) {
        markForSearch(calling);
        onDoubt();
      }
      throw error;
    } finally {
      committing.delete(commits);
    }
  };

  const claimEffects: EffectStore["claimEffects"] = (...args) =>
    claim(effects.claimEffects(...args));
  const claimLimited: EffectStore["claimLimited"] = (...args) =>
    claim(effects.claimLimited(...args));

  const claim = async (
    claimed: Promise<readonly EffectRecord[]>,
  ): Promise<readonly EffectRecord[]> => {
    try {
      return noteArrival(await claimed);
    } catch (error) {
      if (error instanceof StoreUnavailableError) {
        mustSearchAllLanes = true;
        onDoubt();
      }
      throw error;
    }
  };

  /** @returns undefined if there is nothing to search for now */
  const nextSearch = (): LaneChoice | undefined => {
    const busy = [...committing].flat();
    if (mustSearchAllLanes) return { kind: "except", names: busy };
    const busyKeys = new Set(busy.map(laneKey));
    const names = [...lanesToSearch.values()].filter((name) => !busyKeys.has(laneKey(name)));
    return names.length === 0 ? undefined : { kind: "only", names };
  };

  const markSearched = ({ kind, names }: LaneChoice): void => {
    if (kind === "only") for (const name of names) lanesToSearch.delete(laneKey(name));
    else {
      mustSearchAllLanes = false;
      lanesToSearch.clear();
      markForSearch(names); // excluded from this search, so the next one covers them
    }
  };

  return {
    stores: {
      ...stores,
      lanes: { ...lanes, commit },
      effects: { ...effects, claimEffects, claimLimited },
    },
    startThrough: (runner) => ({
      ...runner,
      start(started) {
        for (const { id } of started) notYetStarted.delete(id);
        runner.start(started);
      },
    }),
    async find(knownIds) {
      const choice = nextSearch();
      if (choice === undefined) return [];
      let end: () => void = () => undefined;
      const ended = new Promise<void>((resolve) => {
        end = resolve;
      });
      search = { lanes: choice, ended };
      try {
        const exceptIds = [...notYetStarted, ...knownIds];
        const found = await effects.reclaimEffects({ lanes: choice, exceptIds });
        markSearched(choice);
        return noteArrival(found);
      } finally {
        search = undefined;
        end();
      }
    },
  };
}

function createsCalls({ effects, settlements }: StepCommit): boolean {
  return effects.length > 0 || settlements.some(({ kind }) => kind === "effect-again");
}

function isAmong(lanes: readonly InstanceKey[], { kind, names }: LaneChoice): boolean {
  const keys = new Set(names.map(laneKey));
  return lanes.some((lane) => keys.has(laneKey(lane)) === (kind === "only"));
}
