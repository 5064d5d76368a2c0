import type { StartStore } from "../../client/start-store.ts";
import { START_EVENT } from "../../envelope/event-names.ts";
import type { InstanceKey } from "../../ports/engine-store.ts";
import { directTopicOf } from "../../projects/names.ts";
import { findFirstStart } from "../../stores/memory/lanes/first-start.ts";
import { insertEvents } from "../../stores/memory/outbox/publish-events.ts";
import { keyOf } from "../../stores/memory/table.ts";
import type { DrivenEngine } from "./driven-engine.ts";

/** {@link StartStore} over the in-memory engine's database. */
export function memoryStartStore({ database: db }: DrivenEngine): StartStore {
  const findPendingStart = ({ machineId, subject }: InstanceKey) =>
    db.deliveries
      .rows()
      .find((row) => row.sink === machineId && row.subject === subject && row.type === START_EVENT);
  const hasInstance = ({ machineId, subject }: InstanceKey): boolean =>
    db.instances.get(keyOf(machineId, subject)) !== undefined;

  return {
    async publishStart(key, envelope) {
      if (hasInstance(key) || findPendingStart(key) !== undefined) return true;
      insertEvents(db, [{ topic: directTopicOf(key.machineId), envelope }], "received");
      return false;
    },

    async findEarlierStart(key) {
      const machine = db.machines.get(key.machineId);
      const ignoresSecondStart = machine?.ignoresSecondStart === true;
      if (hasInstance(key))
        return { ...findFirstStart(db, key, machine?.startEvent), ignoresSecondStart };
      const pending = findPendingStart(key);
      return pending && { envelope: pending.envelope, isStart: true, ignoresSecondStart };
    },
  };
}
