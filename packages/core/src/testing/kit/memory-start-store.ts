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
  const deliveriesOf = ({ machineId, subject }: InstanceKey) =>
    db.deliveries.rows().filter((row) => row.sink === machineId && row.subject === subject);
  const hasInstance = ({ machineId, subject }: InstanceKey): boolean =>
    db.instances.get(keyOf(machineId, subject)) !== undefined;

  return {
    async findFirstStart(key) {
      const machine = db.machines.get(key.machineId);
      if (machine?.ignoresSecondStart) return undefined;
      if (hasInstance(key)) return findFirstStart(db, key, machine?.startEvent);
      const [head] = deliveriesOf(key);
      return head?.type === START_EVENT ? { envelope: head.envelope, isStart: true } : undefined;
    },

    async publishStart(key, envelope) {
      const wasKnown =
        hasInstance(key) || deliveriesOf(key).some(({ type }) => type === START_EVENT);
      insertEvents(db, [{ topic: directTopicOf(key.machineId), envelope }], "received");
      return wasKnown;
    },
  };
}
