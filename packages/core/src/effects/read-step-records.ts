import type { LaneStore } from "../ports/engine-store.ts";
import type { EffectRecord, SagaRecords } from "../ports/records.ts";

/** The records that the history of a compensation's step needs. Without `findMembers`, it has no other compensation. */
export async function readStepRecords(
  lanes: Pick<LaneStore, "findMembers" | "findKeyCalls" | "findPastLetters">,
  { machineId, subject, idempotencyKey, call }: EffectRecord,
): Promise<SagaRecords> {
  const saga = { machineId, subject };
  const keys = [call.stepIdempotencyKey ?? "", idempotencyKey];
  return (
    (await lanes.findMembers?.([saga]))?.[0]?.past ?? {
      calls: (await lanes.findKeyCalls?.(saga, keys)) ?? [],
      letters: (await lanes.findPastLetters?.(saga)) ?? [],
    }
  );
}
