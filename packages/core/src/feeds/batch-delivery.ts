import { watchDestination } from "../kernel/destination-outage.ts";
import type { Logger } from "../kernel/logger.ts";
import type { FeedPoisonPolicy, FeedRecord } from "../projects/feed.ts";
import { DeadlyEventError, SinkAbandonedError, SinkTimeoutError } from "./errors.ts";
import { buildFeedLetter, type FeedLetterContext, feedErrorRecord } from "./feed-letter.ts";
import type { CursorMove, FeedCursorStore, FeedPage, FeedPartition } from "./feed-stores.ts";
import type { LeaseKeeper } from "./lease-keeper.ts";
import { createLookAhead, type FailedEvent, type ReadAfter, type Verdict } from "./look-ahead.ts";
import { decidePoison, halvesOf, type Refusal, refusalOf } from "./poison.ts";
import type { SinkInUse } from "./sink-in-use.ts";
import { createSuspicion, POISON_CRASHES_MAX } from "./suspicion.ts";
import type { Tally } from "./tally.ts";

/** Delivers pages to the sink. The cursor advances only after the sink has accepted the events. */
export interface FeedBatchDelivery {
  /**
   * @returns whether this worker is still the leader
   * @throws the sink's error, after recording the failure, if the poison policy is to retry
   */
  deliverPage(page: FeedPage, lineage: string, tally: Tally): Promise<boolean>;
}

export interface FeedBatchDeliveryOptions {
  readonly partition: FeedPartition;
  readonly policy: FeedPoisonPolicy;
  readonly cursors: FeedCursorStore;
  readonly readAfter: ReadAfter;
  readonly sink: SinkInUse;
  readonly lease: LeaseKeeper;
  readonly letters: FeedLetterContext;
  readonly onSkipped: (error: unknown) => void;
  readonly nowMs: () => number;
  readonly logger: Logger;
}

/** The state of the batch in flight, within one feed cycle. */
interface BatchState {
  readonly lineage: string;
  readonly tally: Tally;
  /** Consecutive failures of the batch. */
  readonly failures: number;
}

/** The part of a batch that the sink did not accept. */
interface Leftover {
  readonly rest: readonly FeedRecord[];
  readonly refusal: Refusal;
}

export function createFeedBatchDelivery(options: FeedBatchDeliveryOptions): FeedBatchDelivery {
  const { partition, policy, cursors, sink, lease, letters, onSkipped, logger } = options;

  const destination = watchDestination(logger, "a feed's sink", { ...partition });
  const lookAhead = createLookAhead(options.readAfter, options.nowMs);
  /** Set during the first attempt after a leader's crash. If a look-ahead caused that crash, repeating it would crash this leader too. */
  let skipsLookAhead = false;

  const moveTo = async (tally: Tally, move: Omit<CursorMove, "fence">): Promise<boolean> => {
    const moved = await cursors.advance(partition, { ...move, fence: lease.fence() });
    if (moved === "fenced") return false;
    tally.moveTo(move.position);
    return true;
  };

  /** @returns undefined if the sink accepted the whole batch */
  const send = async (
    batch: readonly FeedRecord[],
    { lineage, tally }: BatchState,
  ): Promise<Refusal | undefined> => {
    try {
      tally.taken(batch.length, await sink.deliver(lineage, batch));
      tally.batchTaken();
      destination.worked();
      lookAhead.noteAccepted();
      return undefined;
    } catch (thrown) {
      const refusal = refusalOf(thrown, letters.clock.now());
      const isStalled = refusal.accepted === 0 && !(refusal.error instanceof SinkAbandonedError);
      if (isStalled && !refusal.counts) destination.failed(refusal.error);
      if (refusal.accepted > 0) lookAhead.noteAccepted();
      tally.taken(Math.min(refusal.accepted, batch.length), 0);
      return refusal;
    }
  };

  /** @returns `lost` if the lease was lost, the unaccepted part, or undefined if the whole batch was accepted */
  const tryDeliver = async (
    batch: readonly FeedRecord[],
    batchState: BatchState,
    upTo = positionOf(batch.at(-1)),
  ): Promise<"lost" | Leftover | undefined> => {
    const { tally } = batchState;
    const refusal = batch.length > 0 ? await send(batch, batchState) : undefined;
    if (refusal !== undefined) {
      const taken = batch.slice(0, refusal.accepted);
      const isLeader =
        taken.length === 0 || (await moveTo(tally, { position: positionOf(taken.at(-1)) }));
      return isLeader ? { rest: batch.slice(refusal.accepted), refusal } : "lost";
    }
    return (await moveTo(tally, { position: upTo })) ? undefined : "lost";
  };

  const deadLetterEvents = async (
    { broken, accepted }: Verdict,
    { tally, failures: attempts }: BatchState,
  ): Promise<boolean> => {
    const skipped = broken.map(({ record, error }) => ({
      ...{ record, error },
      letter: buildFeedLetter(letters, record, { error, attempts }),
    }));
    const move = {
      position: positionOf(accepted ?? broken.at(-1)?.record),
      letters: skipped.map(({ letter }) => letter),
      closeLetters: policy !== "block" && policy.kind === "skip",
    };
    if (!(await moveTo(tally, move))) return false;
    for (const { record, error, letter } of skipped) {
      tally.skipped();
      onSkipped(error);
      logger.error("a feed skipped an event", {
        ...partition,
        id: record.id,
        at: record.position,
        letterId: letter.id,
        error: letter.errors.at(-1),
      });
    }
    return true;
  };

  /** End the cycle with a sink's error, so that the worker backs off. */
  const failCycle = (error: unknown, records: readonly FeedRecord[]): never => {
    feedErrorRecord(letters, error, 1, records); // caches the masked error for the log
    throw error;
  };

  const sendAhead = async (
    record: FeedRecord,
    batchState: BatchState,
  ): Promise<FailedEvent | "accepted" | "lost"> => {
    if (!(await lease.renewIfDue())) return "lost";
    const refusal = await send([record], batchState);
    if (refusal === undefined || refusal.accepted > 0) return "accepted";
    return refusal.counts ? { record, error: refusal.error } : failCycle(refusal.error, [record]);
  };

  /** Dead-letter the first event after the cursor. After an HTTP 500, look ahead first, and back off if it may be an outage. */
  const skipEvent = async (
    record: FeedRecord,
    { error, failure }: Refusal,
    batchState: BatchState,
  ): Promise<boolean> => {
    const first = { record, error };
    if (!failure.isServerError || policy === "block" || skipsLookAhead) {
      skipsLookAhead &&= !failure.isServerError;
      return await deadLetterEvents({ broken: [first] }, batchState);
    }
    const round = Math.max(1, batchState.failures - policy.afterFailures + 1);
    const verdict = await lookAhead.judge(first, round, (next) => sendAhead(next, batchState));
    if (verdict === "wait") return failCycle(error, [record]);
    return verdict !== "lost" && (await deadLetterEvents(verdict, batchState));
  };

  /** Bisect a rejected batch to find its poison events. An event that is rejected on its own is dead-lettered. */
  const bisect = async ({ rest, refusal }: Leftover, batchState: BatchState): Promise<boolean> => {
    const [first] = rest;
    if (first === undefined) return true;
    const known = refusal.identifiesEvent || rest.length === 1;
    if (known && !(await skipEvent(first, refusal, batchState))) return false;
    for (const part of known ? [rest.slice(1)] : halvesOf(rest)) {
      // A look-ahead may have moved the cursor into this part.
      const unsent = part.filter((one) => positionOf(one) > (batchState.tally.cursor() ?? 0n));
      if (unsent.length > 0 && !(await probe(unsent, batchState))) return false;
    }
    return true;
  };

  const probe = async (batch: readonly FeedRecord[], batchState: BatchState): Promise<boolean> => {
    if (!(await lease.renewIfDue())) return false;
    const left = await tryDeliver(batch, batchState);
    if (left === "lost") return false;
    if (left === undefined) return true;
    if (!left.refusal.counts) return failCycle(left.refusal.error, left.rest);
    return await bisect(left, batchState);
  };

  const deliverBatch = async (page: FeedPage, lineage: string, tally: Tally): Promise<boolean> => {
    const batchState = { lineage, tally, failures: 0 };
    const left = await tryDeliver(page.records, batchState, page.scannedTo);
    if (left === "lost") return false;
    const [first] = left?.rest ?? [];
    if (left === undefined || first === undefined) return true;
    const { refusal } = left;
    if (refusal.accepted > 0 && refusal.error instanceof SinkTimeoutError) return true; // a timeout after partial progress is not a failure
    const failures = await cursors.noteFailure(partition, {
      after: tally.cursor() ?? 0n,
      error: feedErrorRecord(letters, refusal.error, 1, left.rest),
      counts: refusal.counts,
      fence: lease.fence(),
    });
    if (failures === "fenced") return false;
    const { action } = decidePoison(policy, refusal, failures);
    if (action === "wait") throw refusal.error;
    if (action === "bisect") return await bisect(left, { ...batchState, failures });
    return await skipEvent(first, refusal, { ...batchState, failures });
  };

  const suspicion = createSuspicion();
  /**
   * Deliver a page while tracking crashes. After a leader has crashed, each attempt is recorded before it starts, since
   * another crash would prevent recording it afterwards.
   */
  const deliverTrackingCrashes = async (
    page: FeedPage,
    lineage: string,
    tally: Tally,
  ): Promise<boolean> => {
    const fence = lease.fence();
    const [first] = page.records;
    const suspect = suspicion.of(fence);
    skipsLookAhead = suspect !== undefined;
    if (fence === undefined || first === undefined || suspect === undefined) {
      return await deliverBatch(page, lineage, tally);
    }
    const { tries, isAlone } = suspect;
    if (tries >= POISON_CRASHES_MAX) {
      const error = new DeadlyEventError(first.position);
      if (policy === "block") throw error;
      suspicion.end();
      const broken = [{ record: first, error }];
      return await deadLetterEvents({ broken }, { lineage, tally, failures: tries + 1 });
    }
    const attempt = { after: tally.cursor() ?? 0n, tries: tries + 1, fence };
    if ((await cursors.noteTry(partition, attempt)) === "fenced") return false;
    const alone = { ...page, records: [first], scannedTo: positionOf(first) };
    let isLeader = false;
    try {
      isLeader = await deliverBatch(isAlone ? alone : page, lineage, tally);
    } catch (error) {
      suspicion.end(); // the sink threw, so the event did not crash the worker
      throw error;
    }
    suspicion.survived(page.records.length);
    // Only a leader's writes clear the count, so an attempt that merely outlasted its lease would count as a crash.
    if (!isLeader) await cursors.clearTries(partition, attempt.after);
    return isLeader;
  };

  return { deliverPage: deliverTrackingCrashes };
}

function positionOf(record: FeedRecord | undefined): bigint {
  return BigInt(record?.position ?? 0);
}
