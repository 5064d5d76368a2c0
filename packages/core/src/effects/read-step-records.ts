import type { LaneStore } from "../ports/engine-store.ts";
import type { EffectRecord, SagaRecords } from "../ports/records.ts";

/** The records that the history of a compensation's step needs. */
export async function readStepRecords(
  lanes: Pick<LaneStore, "findMembers">,
  { machineId, subject }: EffectRecord,
): Promise<SagaRecords> {
  const [member] = await lanes.findMembers([{ machineId, subject }]);
  return member?.past ?? { calls: [], letters: [] };
}
