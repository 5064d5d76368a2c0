import type { HoldState, IntakeStore } from "../../../ports/intake-store.ts";
import type { MemoryDatabase } from "../memory-database.ts";
import { keyOf } from "../table.ts";
import { insertEvents } from "./publish-events.ts";

/** Not a table, because `MemoryDatabase` is a released interface. */
const holdsOf = new WeakMap<MemoryDatabase, Map<string, HoldState>>();

/** {@link IntakeStore} in process memory. */
export function memoryIntakeStore(db: MemoryDatabase, project: string): IntakeStore {
  const holds = holdsOf.get(db) ?? new Map<string, HoldState>();
  holdsOf.set(db, holds);
  return {
    receive: async (events, storedAtMs) => insertEvents(db, events, "received", storedAtMs),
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
    async updateHold(intake, change) {
      const state = change(holds.get(keyOf(project, intake)), db.nowMs());
      holds.set(keyOf(project, intake), state);
      return state;
    },
  };
}
