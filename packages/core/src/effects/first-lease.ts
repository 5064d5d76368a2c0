import type { EffectRecord } from "../ports/records.ts";

/** Whether a call comes from this worker's own commit, rather than from a claim. */
export function isFirstLease({ token }: Pick<EffectRecord, "token">): boolean {
  return token === "1";
}
