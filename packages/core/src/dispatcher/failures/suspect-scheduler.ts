import type { Work } from "../batches/work.ts";
import type { Suspect } from "../lanes/lane.ts";
import type { Lanes } from "../lanes/lanes.ts";

/** Schedules suspected poison messages: each runs in isolation, alternating with normal work. */
export interface SuspectScheduler {
  /**
   * Start the next suspected poison message if it is the suspects' turn and the worker is idle. Returns true if a
   * suspect is due, in which case no other work may start.
   */
  isNext(): boolean;
  /** Report that normal work had its turn, or that there was none. */
  noteNormalTurn(): void;
  /** Whether a suspected poison message is running in isolation. */
  isAlone(): boolean;
}

export interface SuspectSchedulerDependencies {
  readonly lanes: Pick<Lanes, "findSuspect" | "take">;
  /** The next service call that must run in isolation. */
  readonly nextCall: () => (() => Promise<void>) | undefined;
  readonly nowMs: () => number;
  /** Whether no other work is in flight. */
  readonly isQuiet: () => boolean;
  readonly tryAlone: (suspect: Suspect) => Promise<void>;
  /** Called when a suspect could not be run. Its lane is still marked busy. */
  readonly onFailure: (work: Work, error: unknown) => void;
  readonly onEnd: () => void;
}

/**
 * A suspect waits until nothing else is in flight and then runs in isolation. Suspects and normal work alternate, so
 * that neither starves the other.
 */
export function createSuspectScheduler(deps: SuspectSchedulerDependencies): SuspectScheduler {
  let isSuspectsTurn = true;
  let isAlone = false;

  const runIsolated = async (suspect: Suspect): Promise<void> => {
    const work = deps.lanes.take(suspect);
    try {
      await deps.tryAlone(suspect);
    } catch (error) {
      deps.onFailure(work, error);
    }
  };

  const findNext = (): (() => Promise<void>) | undefined => {
    const suspect = deps.lanes.findSuspect(deps.nowMs());
    return suspect === undefined ? deps.nextCall() : () => runIsolated(suspect);
  };

  return {
    isNext() {
      const run = isSuspectsTurn ? findNext() : undefined;
      if (run === undefined) return false;
      if (deps.isQuiet()) {
        isAlone = true;
        isSuspectsTurn = false;
        void run().finally(() => {
          isAlone = false;
          deps.onEnd();
        });
      }
      return true;
    },
    noteNormalTurn() {
      isSuspectsTurn = true;
    },
    isAlone: () => isAlone,
  };
}
