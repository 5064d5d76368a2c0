// HTTP 500 can mean a broken event or an outage. To distinguish them, a feed looks ahead: it sends later events one
// at a time before it skips the failing one. It never resends an event once a later one has been accepted, because
// a sink may deduplicate by position, and would then drop that event silently.
import { SERVER_ERROR_SUBJECTS_MIN } from "../kernel/send-gate.ts";
import type { FeedRecord } from "../projects/feed.ts";

/** The most events that one look-ahead sends. A longer run of failing events always counts as an outage. */
const DEPTH_MAX = 128;
/**
 * A look-ahead's time limit is its depth times this. If an outage ends during a look-ahead, the events that have already
 * failed in it are wrongly dead-lettered, so look-aheads must cover only a small fraction of an outage.
 */
const PER_EVENT_MS = 250;

/** An event that the sink did not accept. */
export interface FailedEvent {
  readonly record: FeedRecord;
  readonly error: unknown;
}

/** The events to dead-letter, and the later event that the sink has accepted, if any. */
export interface Verdict {
  readonly broken: readonly FailedEvent[];
  readonly accepted?: FeedRecord;
}

/** Decides whether the events that get HTTP 500 are broken. */
export interface LookAhead {
  /**
   * @param first - the event after the cursor, which has just failed
   * @param round - 1 for the failure that used up `afterFailures`, 2 for the next, and so on
   * @returns `wait` if the cause may be an outage, and `lost` if the lease was lost
   */
  judge(
    first: FailedEvent,
    round: number,
    send: (record: FeedRecord) => Promise<FailedEvent | "accepted" | "lost">,
  ): Promise<Verdict | "wait" | "lost">;
  noteAccepted(): void;
}

/** Reads up to `limit` of the partition's events that follow `record`. */
export type ReadAfter = (record: FeedRecord, limit: number) => Promise<readonly FeedRecord[]>;

export function createLookAhead(readAfter: ReadAfter, nowMs: () => number): LookAhead {
  /** The subjects whose events were skipped since the sink last accepted one. */
  const skippedSubjects = new Set<string>();

  return {
    async judge(first, round, send) {
      // The depth and the number of rounds between look-aheads double together, so a round averages two to four extra requests.
      const depth = Math.min(DEPTH_MAX, 2 ** Math.floor(Math.log2(round) + 1));
      const following = await readAfter(first.record, depth);
      if (round % Math.max(1, Math.ceil(following.length / 2)) !== 0) return "wait";
      const broken = [first];
      const endsAtMs = nowMs() + depth * PER_EVENT_MS;
      for (const record of following) {
        if (broken.length >= SERVER_ERROR_SUBJECTS_MIN && nowMs() > endsAtMs) break;
        const outcome = await send(record);
        if (outcome === "lost") return outcome;
        if (outcome === "accepted") return { broken, accepted: record };
        broken.push(outcome);
      }
      const subjects = [first.record, ...following].map(({ subject }) => subject);
      const isShared = new Set([...skippedSubjects, ...subjects]).size >= SERVER_ERROR_SUBJECTS_MIN;
      const canLookFurther = following.length === depth && depth < DEPTH_MAX;
      if (isShared || canLookFurther) return "wait";
      skippedSubjects.add(first.record.subject);
      return { broken: [first] };
    },
    noteAccepted: () => skippedSubjects.clear(),
  };
}
