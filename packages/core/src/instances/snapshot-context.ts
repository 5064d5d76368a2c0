import type { JsonObject, JsonValue } from "../kernel/json.ts";

/** The context of a stored snapshot, unmasked; empty if there is no snapshot or it has no context. */
export function snapshotContext(snapshot: JsonValue | undefined): JsonObject {
  return ((snapshot as JsonObject | null | undefined)?.context ?? {}) as JsonObject;
}
