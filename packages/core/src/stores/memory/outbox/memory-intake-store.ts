import type { IntakeStore } from "../../../ports/intake-store.ts";
import { writeLetter } from "../commit/write-letters.ts";
import { passHeldTimers } from "../lanes/held-timers.ts";
import type { MemoryDatabase } from "../memory-database.ts";
import type { MemoryWorker } from "../memory-worker.ts";
import { keyOf, type Table } from "../table.ts";
import { insertEvents } from "./publish-events.ts";

/** {@link IntakeStore} in process memory. */
export function memoryIntakeStore(
  db: MemoryDatabase,
  { project, workerId }: MemoryWorker,
): IntakeStore {
  const updating =
    <Value>(table: Table<Value>) =>
    async (name: string, change: (stored: Value | undefined, nowMs: number) => Value) =>
      db.transaction(() => {
        const value = change(table.get(keyOf(project, name)), db.nowMs());
        table.put(keyOf(project, name), value);
        return value;
      });
  const isRunning = (id: string | undefined): boolean =>
    db.workers.get(id ?? "")?.stopped === false;
  return {
    receive: async (events, storedAtMs) => insertEvents(db, events, "received", storedAtMs),
    async receiveUnidentified(intake, storedAtMs, plan) {
      await updating(db.recentMessages)(intake, (stored, nowMs) => {
        const { recent, events, deadLetters } = plan(stored, nowMs);
        insertEvents(db, events, "received", storedAtMs);
        for (const letter of deadLetters) writeLetter(db, letter);
        return recent;
      });
    },
    listConsumedTypes: async (topic) =>
      db.subscriptions
        .rows()
        .filter((one) => one.topic === topic && (one.type !== "*" || one.kind === "relay"))
        .map(({ type }) => type),
    listTypesWithSubject: async (topic) =>
      db.events
        .rows()
        .filter((one) => one.topic === topic && one.subject !== "")
        .map(({ type }) => type),
    updateHold: updating(db.intakeHolds),
    passHeldTimers: async (held) => db.transaction(() => passHeldTimers(db, held)),
    updateRecord: updating(db.intakeRecords),
    keepPartitions: (topic, partitions, replaces) =>
      updating(db.topicPartitions)(topic, (stored) =>
        replaces ? partitions : (stored ?? partitions),
      ),
    readers: {
      async claim(intake) {
        const key = keyOf(project, intake);
        const reader = db.intakeReaders.get(key);
        if (reader?.workerId === workerId) return { followsLostReader: reader.followsLostReader };
        if (isRunning(reader?.workerId) || !isRunning(workerId)) return undefined;
        const claim = { followsLostReader: reader !== undefined };
        db.transaction(() => db.intakeReaders.put(key, { ...claim, workerId }));
        return claim;
      },
      release: async (intake, isSettled) =>
        db.transaction(() => {
          const key = keyOf(project, intake);
          if (db.intakeReaders.get(key)?.workerId !== workerId) return;
          if (isSettled) db.intakeReaders.remove(key);
          else db.intakeReaders.put(key, { followsLostReader: true });
        }),
    },
  };
}
