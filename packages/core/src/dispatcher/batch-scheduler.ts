import type { Work } from "../planner/work/work.ts";
import type { BatchWork } from "./batches/sort-work.ts";
import { type DispatcherLimits, nextBatchSize, RELAY_RESULTS_MAX } from "./dispatcher-limits.ts";
import type { SuspectScheduler } from "./failures/suspect-scheduler.ts";
import type { HandedStarts } from "./handed-starts.ts";
import type { Lanes } from "./lanes/lanes.ts";

/** Decides which due work starts next, and in how many batches. */
export interface BatchScheduler {
  /** Start batches of due work, or a suspected poison message if it is its turn. */
  startDue(): void;
  /** Run a task that counts as a batch in flight until it ends. */
  track(batch: () => Promise<void>): Promise<void>;
  inFlight(): number;
  /** Lanes with due work, and starts that clients have handed over. */
  dueCount(): number;
}

export interface BatchSchedulerDependencies {
  readonly lanes: Pick<Lanes, "dueLaneCount" | "takeReady">;
  readonly starts: Pick<HandedStarts, "waitingCount" | "take">;
  readonly suspects: SuspectScheduler;
  /** Uncommitted relay results. The scheduler removes those that it adds to a batch. */
  readonly relayResults: BatchWork[];
  readonly limits: DispatcherLimits;
  readonly nowMs: () => number;
  readonly isStopped: () => boolean;
  /** Whether no work of any kind is in flight. */
  readonly isQuiet: () => boolean;
  readonly run: (works: readonly Work[]) => Promise<void>;
  readonly onBatchEnd: () => void;
}

export function createBatchScheduler(deps: BatchSchedulerDependencies): BatchScheduler {
  const { lanes, starts, suspects, relayResults, limits, nowMs, isStopped } = deps;
  let batches = 0;

  const dueCount = (): number => lanes.dueLaneCount(nowMs()) + starts.waitingCount();

  const startBatches = (): void => {
    while (batches === 0 || (batches < limits.batchesMax && isWorthOneMore())) {
      const works: Work[] = relayResults.splice(0, RELAY_RESULTS_MAX);
      const only = isStopped() ? "results" : undefined;
      const size = nextBatchSize(limits, dueCount(), batches);
      works.push(...lanes.takeReady(size - works.length, nowMs(), only));
      works.push(...starts.take(size - works.length));
      if (works.length === 0) break;
      suspects.noteNormalTurn();
      startBatch(works);
    }
  };

  /** A suspect waits until nothing is in flight, and a relay's delivery is in flight until its result is committed. */
  const commitRelayResults = (): void => {
    if (batches === 0 && relayResults.length > 0 && !suspects.isAlone())
      startBatch(relayResults.splice(0, RELAY_RESULTS_MAX));
  };

  const startBatch = (works: readonly Work[]): void => void track(() => deps.run(works));

  const track = (batch: () => Promise<void>): Promise<void> => {
    batches += 1;
    return batch().finally(endBatch);
  };

  const endBatch = (): void => {
    batches -= 1;
    deps.onBatchEnd();
  };

  const isWorthOneMore = () => relayResults.length + dueCount() >= limits.besideMin;

  const suspectIsNext = (): boolean => !isStopped() && suspects.isNext();

  return {
    startDue() {
      if (suspectIsNext()) commitRelayResults();
      else {
        startBatches();
        if (deps.isQuiet()) suspects.noteNormalTurn();
        suspectIsNext();
      }
    },
    track,
    inFlight: () => batches,
    dueCount,
  };
}
