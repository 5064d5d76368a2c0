import type { PastCall } from "../../ports/records.ts";
import { missedEventKey, missedEventOf } from "../../ports/saga-work-keys.ts";
import { attemptsOfCalls } from "./call-attempts.ts";
import type { StepRecords } from "./call-evidence.ts";
import { type Evidence, latestAnswer } from "./evidence.ts";

/** Whether a call compensates an event that a wait has missed, and not the wait's own result. */
export function undoesMissedEvent({ replays }: PastCall): boolean {
  return replays !== undefined && missedEventOf(replays) !== undefined;
}

/**
 * The evidence for each event that the wait `name` has missed. A missed event is recorded only in its dead letter.
 *
 * @param calls - the calls of the whole saga, not only those of this step
 */
export function missedEvidence(
  name: string,
  { letters }: StepRecords,
  calls: readonly PastCall[],
): readonly Evidence[] {
  return letters.flatMap((letter): readonly Evidence[] => {
    const missed = missedEventOf(letter);
    if (missed?.step !== name) return [];
    const key = missedEventKey(missed);
    const undoings = calls.filter(({ stepIdempotencyKey }) => stepIdempotencyKey === key);
    return [
      {
        key,
        step: { outcome: "succeeded", attempts: 0 },
        compensation: undoings.length > 0 ? attemptsOfCalls(undoings, false) : undefined,
        letter,
        answer: latestAnswer(letter, undefined),
        hasServiceResult: false,
        isConfirmed: true,
        isCurrent: false,
        isMissed: true,
      },
    ];
  });
}
