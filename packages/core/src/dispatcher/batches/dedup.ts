import { UNUSED_EVENT_SOURCE } from "../../envelope/event-names.ts";
import { dedupKeyOf } from "../../inbox/dedup-key.ts";
import { inboxScope } from "../../inbox/scope.ts";
import type { MachineCatalog } from "../machine-runtime.ts";
import type { DecodedEnvelope, Dedup } from "./delivery-work.ts";

/**
 * Compute an envelope's deduplication key. It is computed once, before the inbox is read, so that the duplicate check
 * and the receipt use the same key. Never throws.
 */
export function dedupOf(
  machines: MachineCatalog,
  lane: { readonly machineId: string; readonly subject: string },
  decoded: DecodedEnvelope,
): Dedup {
  if (decoded.kind === "corrupt") return { kind: "never" };
  const lookup = machines.current(lane.machineId);
  // Deduplicate the envelope of an unused deferred event by id, not by the machine's `dedupKey`: a key derived from its
  // data would match the receipt of the original event.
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
