import type { InstanceKey } from "../../../ports/engine-store.ts";
import { isOrderedAction, type NextAction } from "../../../ports/ordered-actions.ts";
import type { MemoryDatabase } from "../memory-database.ts";

/** See `EffectStore.findNextActions`. */
export function findNextAction(
  db: MemoryDatabase,
  { machineId, subject }: InstanceKey,
): NextAction | undefined {
  const [first] = db.openEffects
    .rows()
    .filter((row) => row.subject === subject && row.machineId === machineId)
    .filter((row) => row.status === "pending" && isOrderedAction(row))
    .sort((one, other) => one.id - other.id);
  if (first === undefined) return undefined;
  const dueInMs = Math.max(0, first.dueAtMs - db.nowMs());
  return { machineId, subject, id: String(first.id), token: String(first.token), dueInMs };
}
