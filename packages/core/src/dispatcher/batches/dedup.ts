import { UNUSED_EVENT_SOURCE } from "../../envelope/event-names.ts";
import { dedupKeyOf } from "../../inbox/dedup-key.ts";
import { inboxScope } from "../../inbox/scope.ts";
import type { MachineCatalog } from "../machine-runtime.ts";
import type { DecodedEnvelope, Dedup } from "./delivery-work.ts";

/** Asked once, before the inbox is read, so that check and receipt use one key. Never throws. */
export function dedupOf(
  machines: MachineCatalog,
  lane: { readonly machineId: string; readonly subject: string },
  decoded: DecodedEnvelope,
): Dedup {
  if (decoded.kind === "corrupt") return { kind: "never" };
  const lookup = machines.current(lane.machineId);
  // A key taken from the data would find the receipt of the event that was deferred.
  const isUnused = decoded.envelope.source === UNUSED_EVENT_SOURCE;
  const rule =
    lookup.kind === "found" && !isUnused ? lookup.runtime.definition.dedupKey : undefined;
  try {
    const key = dedupKeyOf(rule ?? "id", decoded.envelope);
    if (key === undefined) return { kind: "never" };
    const scope = inboxScope(decoded.envelope.source, lane.machineId, lane.subject);
    return { kind: "key", key: { scope, key } };
  } catch (error) {
    return { kind: "failed", error };
  }
}
