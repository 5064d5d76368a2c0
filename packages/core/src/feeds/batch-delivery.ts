import { watchDestination } from "../kernel/destination-outage.ts";
import type { Logger } from "../kernel/logger.ts";
import { createSendGate } from "../kernel/send-gate.ts";
import type { FeedPoisonPolicy, FeedRecord } from "../projects/feed.ts";
import { DeadlyEventError, SinkAbandonedError, SinkTimeoutError } from "./errors.ts";
import { buildFeedLetter, type FeedLetterContext, feedErrorRecord } from "./feed-letter.ts";
import type { CursorMove, FeedCursorStore, FeedPage, FeedPartition } from "./feed-stores.ts";
import type { LeaseKeeper } from "./lease-keeper.ts";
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
  // A feed sends one batch at a time with its own backoff, so it needs the gate only to decide whether HTTP 500s are an outage.
  const gate = createSendGate(options.nowMs);
  const sendOf = (record: FeedRecord | undefined) =>
    gate.start(record?.position ?? "", record?.subject ?? "");

  /** Classify a sink's error, and report it to the gate. @param isPart - whether the batch is part of a bisected one */
  const judge = (thrown: unknown, batch: readonly FeedRecord[], isPart: boolean): Refusal => {
    const refusal = refusalOf(thrown, letters.clock.now());
    if (refusal.accepted > 0) sendOf(batch[0]).accepted();
    const isKnown = refusal.identifiesEvent || batch.length === 1;
    if (isPart && !isKnown) return refusal;
    const counts = sendOf(batch[refusal.accepted]).failed(refusal.failure, refusal.error);
    // A batch of several events is still bisected, because the sink may accept its first event.
    return isKnown && !counts ? { ...refusal, counts } : refusal;
  };

  const moveTo = async (tally: Tally, move: Omit<CursorMove, "fence">): Promise<boolean> => {
    const moved = await cursors.advance(partition, { ...move, fence: lease.fence() });
    if (moved === "fenced") return false;
    tally.moveTo(move.position);
    return true;
  };

  /** @returns `lost` if the lease was lost, the unaccepted part, or undefined if the whole batch was accepted */
  const tryDeliver = async (
    batch: readonly FeedRecord[],
    { lineage, tally, failures }: BatchState,
    upTo = positionOf(batch.at(-1)),
  ): Promise<"lost" | Leftover | undefined> => {
    try {
      if (batch.length > 0) {
        tally.taken(batch.length, await sink.deliver(lineage, batch));
        tally.batchTaken();
        destination.worked();
        sendOf(batch[0]).accepted();
      }
    } catch (thrown) {
      const refusal = judge(thrown, batch, failures > 0);
      const isStalled = refusal.accepted === 0 && !(refusal.error instanceof SinkAbandonedError);
      if (isStalled && !refusal.counts) destination.failed(refusal.error);
      const taken = batch.slice(0, refusal.accepted);
      tally.taken(taken.length, 0);
      const isLeader =
        taken.length === 0 || (await moveTo(tally, { position: positionOf(taken.at(-1)) }));
      return isLeader ? { rest: batch.slice(refusal.accepted), refusal } : "lost";
    }
    return (await moveTo(tally, { position: upTo })) ? undefined : "lost";
  };

  const deadLetterEvent = async (
    record: FeedRecord,
    error: unknown,
    { tally, failures: attempts }: BatchState,
  ): Promise<boolean> => {
    const letter = buildFeedLetter(letters, record, { error, attempts });
    const closeLetters = policy !== "block" && policy.kind === "skip";
    const position = positionOf(record);
    if (!(await moveTo(tally, { position, letters: [letter], closeLetters }))) return false;
    tally.skipped();
    onSkipped(error);
    const { id, position: at } = record;
    logger.error("a feed skipped an event", {
      ...partition,
      id,
      at,
      letterId: letter.id,
      error: letter.errors.at(-1),
    });
    return true;
  };

  /** Bisect a rejected batch to find its poison events. An event that is rejected on its own is dead-lettered. */
  const bisect = async ({ rest, refusal }: Leftover, batchState: BatchState): Promise<boolean> => {
    const [first] = rest;
    if (first === undefined) return true;
    const known = refusal.identifiesEvent || rest.length === 1;
    if (known && !(await deadLetterEvent(first, refusal.error, batchState))) return false;
    for (const part of known ? [rest.slice(1)] : halvesOf(rest)) {
      if (part.length > 0 && !(await probe(part, batchState))) return false;
    }
    return true;
  };

  const probe = async (batch: readonly FeedRecord[], batchState: BatchState): Promise<boolean> => {
    if (!(await lease.renewIfDue())) return false;
    const left = await tryDeliver(batch, batchState);
    if (left === "lost") return false;
    if (left === undefined) return true;
    if (!left.refusal.counts) {
      feedErrorRecord(letters, left.refusal.error, 1, left.rest); // caches the masked error for the log
      throw left.refusal.error;
    }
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
    return await deadLetterEvent(first, refusal.error, { ...batchState, failures });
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
    if (fence === undefined || first === undefined || suspect === undefined) {
      return await deliverBatch(page, lineage, tally);
    }
    const { tries, isAlone } = suspect;
    if (tries >= POISON_CRASHES_MAX) {
      const error = new DeadlyEventError(first.position);
      if (policy === "block") throw error;
      suspicion.end();
      return await deadLetterEvent(first, error, { lineage, tally, failures: tries + 1 });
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
