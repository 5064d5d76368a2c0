import { listLaterActions } from "../../ports/ordered-actions.ts";
import type { EffectRecord, PastCall } from "../../ports/records.ts";
import type { Member } from "../commands/repair-facts.ts";
import { type Finding, finding } from "../findings.ts";

/**
 * The findings for replaying a dead-lettered action when its instance has later actions. Later actions that are dead
 * letters themselves do not make the replay require force, so the actions that failed in an outage can be replayed in
 * order.
 */
export function laterActionFindings(
  member: Member | undefined,
  call: EffectRecord,
): readonly Finding[] {
  const actions = member?.actions ?? [];
  const own = actions.find(({ id }) => id === call.id);
  const later = own === undefined ? [] : listLaterActions<PastCall>(own, actions);
  const overtaking = later.find(({ status }) => status !== "dead");
  if (overtaking !== undefined) {
    const detail = `the later action '${overtaking.src}' has run or is about to, and '${call.src}' would take effect after it: resolve the dead letter, or force its replay if it cannot overwrite newer data`;
    return [finding("Order", "forcible", detail)];
  }
  if (later[0] === undefined) return [];
  const detail = `the later action '${later[0].src}' has failed too: repeat it after this one`;
  return [finding("Order", "warning", detail)];
}
