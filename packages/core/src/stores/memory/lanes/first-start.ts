import { START_EVENT } from "../../../envelope/event-names.ts";
import type { InstanceKey } from "../../../ports/engine-store.ts";
import { FIRST_STEPS_MAX, type FirstStart } from "../../../ports/first-start.ts";
import type { MemoryDatabase } from "../memory-database.ts";
import { keyOf } from "../table.ts";
import { findEnvelope } from "./find-envelope.ts";

/** See `LaneStore.findFirstStart`. */
export function findFirstStart(
  db: MemoryDatabase,
  { machineId, subject }: InstanceKey,
  startEvent: string | undefined,
): FirstStart {
  const steps = Array.from({ length: FIRST_STEPS_MAX }, (_, at) =>
    db.history.get(keyOf(machineId, subject, at + 1)),
  );
  const start = steps.find(
    (one) => one?.causeKind === "event" && [START_EVENT, startEvent].includes(one.event),
  );
  const step = start ?? steps[0];
  return {
    envelope:
      step && findEnvelope(db, step.causeId, { machineId, subject, revision: step.revision }),
    isStart: start !== undefined,
  };
}
