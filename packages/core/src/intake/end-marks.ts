import type { EndCheck } from "../brokers/broker-driver.ts";
import { withinTime } from "../kernel/within-time.ts";
import { PROBE_TIMEOUT_MS } from "./input-watch.ts";

/** Marks are at least this fraction of the oldest one's age apart, so that a long backlog needs only a few hundred. */
const SPACING = 1 / 32;
const LIMIT = { timeoutMs: PROBE_TIMEOUT_MS };

/**
 * The ends that a topic had at several times, which reading has yet to pass. A timer then waits only for what the broker held
 * when it became due.
 */
export interface EndMarks {
  /**
   * Mark the current end, and drop the marks that reading has passed.
   *
   * @throws if the broker fails or does not answer
   */
  advance(nowMs: number, markEnd: () => Promise<EndCheck>): Promise<void>;
  /** The time of the newest mark that was passed; 0 before the first. */
  passedMs(): number;
  hasUnpassed(): boolean;
  /** Whether reading has passed or approached the oldest mark since the last call. Later messages do not count. */
  takeHasAdvanced(): boolean;
  clear(): void;
}

interface Mark {
  readonly atMs: number;
  readonly check: EndCheck;
  position?: string;
}

export function createEndMarks(): EndMarks {
  let marks: Mark[] = [];
  let passedMs = 0;
  let hasAdvanced = false;

  const isPassed = async (mark: Mark): Promise<boolean> => {
    const positions: unknown[] = [];
    if (await withinTime(LIMIT, () => mark.check((one) => positions.push(one)))) return true;
    const position = positions.sort().join();
    hasAdvanced ||= mark === marks[0] && position !== (mark.position ?? position);
    mark.position = position;
    return false;
  };

  return {
    async advance(nowMs, markEnd) {
      const ageOf = (mark: Mark | undefined): number => nowMs - (mark?.atMs ?? nowMs);
      if (ageOf(marks.at(-1)) >= ageOf(marks[0]) * SPACING)
        marks.push({ atMs: nowMs, check: await withinTime(LIMIT, markEnd) });
      // A binary search that begins with the newest mark, which is usually passed.
      let undecided = marks.length;
      for (let at = undecided - 1; undecided > 0; at = Math.floor((undecided - 1) / 2)) {
        const mark = marks[at] as Mark;
        if (await isPassed(mark)) {
          [passedMs, hasAdvanced, marks] = [mark.atMs, true, marks.slice(at + 1)];
          undecided -= at + 1;
        } else undecided = at;
      }
    },
    passedMs: () => passedMs,
    hasUnpassed: () => marks.length > 0,
    takeHasAdvanced() {
      const answer = hasAdvanced;
      hasAdvanced = false;
      return answer;
    },
    clear() {
      marks = [];
    },
  };
}
