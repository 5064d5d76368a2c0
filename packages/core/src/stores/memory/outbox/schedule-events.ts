import { encodeEnvelope } from "../../../envelope/encode-envelope.ts";
import { readEnvelope } from "../../../envelope/read-envelope.ts";
import {
  planSchedule,
  type ScheduledEvent,
  type ScheduleStore,
} from "../../../ports/schedule-store.ts";
import type { MemoryDatabase } from "../memory-database.ts";
import type { DeliveryRow, EventRow, ScheduledEventRow } from "../rows.ts";
import { keyOf } from "../table.ts";
import { insertScheduledEvent, machineLanesOf } from "./publish-events.ts";

/**
 * Atomically schedule envelopes for later publication. A pending event with the same key is replaced.
 *
 * @throws {InvalidConfigError} if a delay, time or key is invalid
 */
export function scheduleEvents(
  db: MemoryDatabase,
  events: readonly ScheduledEvent[],
  direction: EventRow["direction"],
): { readonly keys: readonly string[]; readonly replaced: number } {
  const planned = planSchedule(events);
  return db.transaction(() => {
    let replaced = 0;
    for (const { topic, key, envelope, delayMs, deliverAt } of planned) {
      const name = keyOf(topic, key);
      if (db.scheduled.get(name) !== undefined) replaced += 1;
      db.scheduled.put(name, {
        topic,
        key,
        direction,
        seq: db.next("scheduled"),
        dueAtMs: deliverAt?.getTime() ?? db.nowMs() + (delayMs ?? 0),
        setAtMs: db.nowMs(),
        subject: envelope.subject ?? "",
        envelope: encodeEnvelope(envelope),
      });
    }
    return { keys: planned.map(({ key }) => key), replaced };
  });
}

/** @returns the keys of the events that were cancelled */
export function cancelScheduled(
  db: MemoryDatabase,
  topic: string,
  keys: readonly string[],
): readonly string[] {
  return db.transaction(() =>
    [...new Set(keys)].filter((key) => db.scheduled.remove(keyOf(topic, key))).sort(),
  );
}

/** {@link ScheduleStore} in process memory. There are no row locks, so `held` is always 0. */
export function memoryScheduleStore(db: MemoryDatabase): Pick<ScheduleStore, "promoteDue"> {
  return {
    promoteDue: async (limit) =>
      db.transaction(() => {
        const waiting = db.scheduled.rows().sort(byTime);
        const due = waiting.filter(({ dueAtMs }) => dueAtMs <= db.nowMs()).slice(0, limit);
        for (const row of due) publish(db, row);
        const next = waiting[due.length];
        const nextDueInMs = next === undefined ? undefined : Math.max(0, next.dueAtMs - db.nowMs());
        return { promoted: due.length, held: 0, nextDueInMs };
      }),
  };
}

/** The machine lanes that a scheduled event will join, with the time that orders it against their timers. */
export function lanesOfScheduled(
  db: MemoryDatabase,
  row: ScheduledEventRow,
): readonly Pick<DeliveryRow, "sink" | "subject" | "storedAtMs">[] {
  const lanes = machineLanesOf(db, { topic: row.topic, envelope: readEnvelope(row.envelope) });
  return lanes.map((lane) => ({ ...lane, storedAtMs: storedAtMsOf(row) }));
}

/** The time at which a scheduled event counts as stored: its due time, but never earlier than when it was scheduled. */
function storedAtMsOf({ dueAtMs, setAtMs }: ScheduledEventRow): number {
  return Math.max(dueAtMs, setAtMs);
}

function publish(db: MemoryDatabase, row: ScheduledEventRow): void {
  const { topic, key, envelope, direction } = row;
  db.scheduled.remove(keyOf(topic, key));
  insertScheduledEvent(
    db,
    { topic, envelope: readEnvelope(envelope) },
    direction,
    storedAtMsOf(row),
  );
}

function byTime(first: ScheduledEventRow, second: ScheduledEventRow): number {
  return first.dueAtMs - second.dueAtMs || first.seq - second.seq;
}
