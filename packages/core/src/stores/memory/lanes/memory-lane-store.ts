import type { LaneStore, TimerPage, TimerPlace } from "../../../ports/engine-store.ts";
import type { HeldTimers } from "../../../ports/intake-store.ts";
import type { DeliveryRecord, TimerRecord } from "../../../ports/records.ts";
import { commitSteps } from "../commit/commit-steps.ts";
import { pauseTimeouts } from "../effects/step-timeouts.ts";
import type { MemoryDatabase } from "../memory-database.ts";
import type { MemoryWorker } from "../memory-worker.ts";
import { toLetterRecord } from "../operations/to-letter-record.ts";
import type { TimerRow } from "../rows.ts";
import { keyOf } from "../table.ts";
import { findEnvelope } from "./find-envelope.ts";
import { findMember } from "./find-members.ts";
import { findOvertakingTypes } from "./find-overtaking.ts";
import { findFirstStart } from "./first-start.ts";
import { isHeld } from "./held-timers.ts";
import { findRecentReceipts, loadWork, toInstanceRecord } from "./load-work.ts";
import { readDeliveries, readEnvelopes } from "./read-deliveries.ts";
import { findKeyCalls, findPastLetters, readLedger } from "./read-ledger.ts";
import { readTimerOrder } from "./timer-order.ts";
import { toTimerRecord } from "./to-timer-record.ts";

/** {@link LaneStore} of one worker in process memory. */
export function memoryLaneStore(db: MemoryDatabase, worker: MemoryWorker): LaneStore {
  const { project, workerId } = worker;
  return {
    readDeliveries: async (request) => {
      const read = readDeliveries(db, project, request);
      if (request.claimWith === undefined || read.length === 0) return read;
      const deliveryIds = [...request.claimWith, ...read.map(({ id }) => id)];
      db.transaction(() =>
        db.claims.put(workerId, { workerId, project, deliveryIds, alone: false }),
      );
      return read.map((delivery) => ({ ...delivery, instance: instanceOf(db, delivery) }));
    },
    readEnvelopes: async (ids, bytesMax) => readEnvelopes(db, ids, bytesMax),
    holdDeliveries: async (deliveryIds, alone) =>
      db.transaction(() => db.claims.put(workerId, { workerId, project, deliveryIds, alone })),
    load: async (instances, receipts) => loadWork(db, instances, receipts),
    firstKeyTag: () => undefined, // No instance is deleted here, so no subject repeats its keys.
    commit: async (commits) => commitSteps(db, worker, commits),
    dueTimers: async (shards, limit, after, held = []) =>
      db.transaction(() => dueTimers(db, worker, new Set(shards), limit, after, held)),
    countTimerTry: async (timer, change) => db.transaction(() => countTimerTry(db, timer, change)),
    findOvertakingTypes: async (letter) => findOvertakingTypes(db, letter),
    findEnvelope: async (envelopeId, use) => findEnvelope(db, envelopeId, use),
    findFirstStart: async (key, startEvent) => findFirstStart(db, key, startEvent),
    findRecentReceipts: async (scope, event) => findRecentReceipts(db, scope, event),
    findLedger: async (key) => readLedger(db, key)?.ledger,
    findPastLetters: async (key) => findPastLetters(db, key),
    findKeyCalls: async (key, idempotencyKeys) => findKeyCalls(db, key, idempotencyKeys),
    findMembers: async (keys) => keys.map((key) => findMember(db, project, key)),
    findLetter: async (letterId) => {
      const row = db.letters.rows().find(({ id }) => id === letterId);
      return row && toLetterRecord(row);
    },
  };
}

function instanceOf(db: MemoryDatabase, { sink, subject }: DeliveryRecord) {
  const row = db.instances.get(keyOf(sink, subject));
  return row === undefined ? "none" : toInstanceRecord(row);
}

/**
 * Read a page of due timers. A timer's `deliveries` counter is incremented only the first time that this worker takes
 * it.
 */
function dueTimers(
  db: MemoryDatabase,
  { project, workerId }: MemoryWorker,
  shards: ReadonlySet<number>,
  limit: number,
  after: TimerPlace | undefined,
  held: readonly HeldTimers[],
): TimerPage {
  const nowMs = db.nowMs();
  const isDue = (row: TimerRow) =>
    row.project === project &&
    row.dueAtMs <= nowMs &&
    shards.has(row.shard) &&
    !isHeld(db, row, held);
  pauseTimeouts(db, db.timers.rows().filter(isDue));
  const due = db.timers.rows().filter(isDue);
  const isUnread = (row: TimerRow) => after === undefined || compareDue(placeOf(row), after) > 0;
  const instanceKey = ({ machineId, subject }: TimerRow) => keyOf(machineId, subject);
  // Instances with a timer that an earlier page skipped, and that must fire first.
  const skipped = new Set(
    due.filter((row) => !isUnread(row) && row.takenBy !== workerId).map(instanceKey),
  );
  const page = due
    .filter(isUnread)
    .sort((first, second) => compareDue(placeOf(first), placeOf(second)))
    .slice(0, limit);
  const order = readTimerOrder(db);
  const free = page.filter((row) => !order.waitsForEvent(row) && !skipped.has(instanceKey(row)));
  const timers = free.map((row) => {
    if (row.takenBy === workerId) return toTimerRecord(row);
    const taken = { ...row, deliveries: row.deliveries + 1, takenBy: workerId };
    db.timers.put(keyOf(row.machineId, row.subject, row.ref), taken);
    return toTimerRecord(taken);
  });
  const last = page[limit - 1];
  return {
    timers,
    cutAt: last && placeOf(last),
    ...(free.length < page.length ? { hasWaiting: true } : {}),
  };
}

function placeOf({ dueAtMs, machineId, subject, ref }: TimerRow): TimerPlace {
  return { dueAt: String(dueAtMs), machineId, subject, ref };
}

function compareDue(first: TimerPlace, second: TimerPlace): number {
  const keyOfPlace = ({ machineId, subject, ref }: TimerPlace) => keyOf(machineId, subject, ref);
  const byTime = Number(first.dueAt) - Number(second.dueAt);
  return (
    byTime ||
    (keyOfPlace(first) < keyOfPlace(second) ? -1 : Number(keyOfPlace(first) > keyOfPlace(second)))
  );
}

function countTimerTry(
  db: MemoryDatabase,
  { machineId, subject, ref, revision }: TimerRecord,
  change: "begins" | "is over",
): void {
  const key = keyOf(machineId, subject, ref);
  const row = db.timers.get(key);
  if (row?.revision !== revision) return;
  const attempts = Math.max(0, row.attempts + (change === "begins" ? 1 : -1));
  db.timers.put(key, { ...row, attempts });
}
