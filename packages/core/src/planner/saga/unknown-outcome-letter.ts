import type { EffectRecord } from "../../ports/records.ts";

/** Why one of a failed call's attempts may have taken effect, or undefined if every attempt definitely failed. */
export function unconfirmedBecause({
  errors,
  deaths,
}: Pick<EffectRecord, "errors" | "deaths">): string | undefined {
  const last = errors.at(-1);
  if (last?.found === "refused") return undefined;
  // The latest reading of a child saga covers all that the child has done.
  if (last?.child !== undefined) return last.outcomeUnknown ? last.message : undefined;
  const lost = errors.findLast(({ outcomeUnknown }) => outcomeUnknown);
  return lost?.message ?? (deaths === 0 ? undefined : "a worker crashed during the call");
}
