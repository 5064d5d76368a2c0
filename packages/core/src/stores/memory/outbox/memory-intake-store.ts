import type {
  HoldState,
  IntakeRecord,
  IntakeStore,
  RecentMessages,
} from "../../../ports/intake-store.ts";
import { writeLetter } from "../commit/write-letters.ts";
import type { MemoryDatabase } from "../memory-database.ts";
import { keyOf } from "../table.ts";
import { insertEvents } from "./publish-events.ts";

/** Not a table, because `MemoryDatabase` is a released interface. */
const holdsOf = new WeakMap<MemoryDatabase, Map<string, HoldState>>();
const recordsOf = new WeakMap<MemoryDatabase, Map<string, IntakeRecord>>();
const recentOf = new WeakMap<MemoryDatabase, Map<string, RecentMessages>>();

/** {@link IntakeStore} in process memory. */
export function memoryIntakeStore(db: MemoryDatabase, project: string): IntakeStore {
  const updating =
    <Value>(valuesOf: WeakMap<MemoryDatabase, Map<string, Value>>) =>
    async (intake: string, change: (stored: Value | undefined, nowMs: number) => Value) => {
      const values = valuesOf.get(db) ?? new Map<string, Value>();
      const value = change(values.get(keyOf(project, intake)), db.nowMs());
      valuesOf.set(db, values.set(keyOf(project, intake), value));
      return value;
    };
  return {
    receive: async (events, storedAtMs) => insertEvents(db, events, "received", storedAtMs),
    async receiveUnidentified(intake, storedAtMs, plan) {
      await updating(recentOf)(intake, (stored, nowMs) =>
        db.transaction(() => {
          const { recent, events, deadLetters } = plan(stored, nowMs);
          insertEvents(db, events, "received", storedAtMs);
          for (const letter of deadLetters) writeLetter(db, letter);
          return recent;
        }),
      );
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
    updateHold: updating(holdsOf),
    updateRecord: updating(recordsOf),
  };
}
