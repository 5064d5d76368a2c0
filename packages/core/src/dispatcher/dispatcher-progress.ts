/** A sample of the dispatcher, from which a worker decides whether it is stalled. */
export interface DispatcherProgress {
  /** The number of work items that have had a result. Held work counts, because its reason is known and reported. */
  readonly settledCount: number;
  /** What its work is waiting for; undefined if it has none, or if that wait has a timeout of its own. */
  readonly waitsFor: string | undefined;
}

/** The work that a dispatcher holds. */
interface HeldWork {
  /** Lanes with due work, and relay results that are not committed yet. */
  readonly due: number;
  /** Batches in flight, including that of a suspect. */
  readonly batches: number;
  readonly backgroundTasks: number;
  /** Whether a suspect is running user code in isolation, or waiting for relays or for its turn. Each has a time limit. */
  readonly isIsolating: boolean;
}

/** The value of {@link DispatcherProgress.waitsFor}. */
export function describeWait(held: HeldWork): string | undefined {
  if (held.batches > 0) return "a batch to be planned and committed";
  if (held.due === 0 || held.isIsolating) return undefined;
  return held.backgroundTasks > 0 ? "an operator command to end" : "its due work to be scheduled";
}
