import type { LaneStore } from "../../ports/engine-store.ts";
import { parentKeyOf } from "../../ports/family-members.ts";
import type { FamilyMember } from "../../ports/records.ts";
import type { MemberKey } from "../../ports/step-commit.ts";

/**
 * A member and its ancestors, from the root down. To make a commit depend on other reads of these members, call this first.
 *
 * @throws {StoreUnavailableError} if the store cannot be reached
 */
export async function readLine(
  store: Pick<LaneStore, "findMembers">,
  { machineId, subject, callKey }: MemberKey,
): Promise<readonly FamilyMember[]> {
  const members = await store.findMembers([{ machineId, subject, callKey }]);
  const instance = members[0]?.instance;
  const parent = instance && parentKeyOf(instance);
  return [...(parent ? await readLine(store, parent) : []), ...members];
}
