import { isReceiptOf } from "../../inbox/fingerprint.ts";
import type { StoredReceipt } from "../../inbox/receipt.ts";
import { replayScope } from "../../inbox/scope.ts";
import { versionOf } from "../../planner/machines/machine-runtime.ts";
import type { PlanEnvironment } from "../../planner/plan-environment.ts";
import { toMachineEvent } from "../../planner/to-machine-event.ts";
import type { Dedup } from "../../planner/work/delivery-work.ts";
import type { LaneStore, LoadedWork } from "../../ports/engine-store.ts";
import { hasCompensatedWait } from "../../sagas/saga-model.ts";
import type { EnvelopeReplay } from "./plan-replay.ts";

/**
 * The key and receipt that deduplicate a replay. The receipt of a reported event only stops its redeliveries, so the
 * replays of that event have a key of their own.
 */
export async function readReplayReceipt(
  lanes: Pick<LaneStore, "load">,
  loaded: LoadedWork,
  dedup: Dedup,
): Promise<{ readonly dedup: Dedup; readonly receipt: StoredReceipt | undefined }> {
  const receipt = dedup.kind === "key" ? loaded.receipt(dedup.key) : undefined;
  if (dedup.kind !== "key" || receipt?.result.reportedAs === undefined) return { dedup, receipt };
  const key = { ...dedup.key, scope: replayScope(dedup.key.scope) };
  return { dedup: { kind: "key", key }, receipt: (await lanes.load([], [key])).receipt(key) };
}

/**
 * Whether a saga has received an event with the same source, type and data as this unused one, for a wait with a compensation. After a restart, the saga
 * would take such a copy, although it may have refunded the original.
 *
 * @param dedup - the key of the event itself, rather than of its replay
 */
export async function equalsEarlierEvent(
  { machines }: PlanEnvironment,
  lanes: Pick<LaneStore, "findRecentReceipts">,
  { letter, instance, decoded, target }: EnvelopeReplay,
  dedup: Dedup,
): Promise<boolean> {
  if (letter.reason !== "unused_event" || instance?.status !== "active") return false;
  if (decoded?.kind !== "decoded" || target.kind !== "machine" || dedup.kind !== "key")
    return false;
  const lookup = versionOf(machines, instance);
  if (lookup.kind === "missing" || lookup.runtime.saga === undefined) return false;
  const mapped = toMachineEvent(decoded.envelope, target.event, lookup.runtime, letter.topic ?? "");
  if (mapped.kind !== "event" || !hasCompensatedWait(lookup.runtime.saga, mapped.event.type))
    return false;
  const recent = await lanes.findRecentReceipts(dedup.key.scope, mapped.event.type);
  return recent.some((one) => isReceiptOf(one, mapped.event));
}
