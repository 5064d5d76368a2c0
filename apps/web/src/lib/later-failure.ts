/**
 * What failed, by a dead letter's source, if the dead letter names its envelope only as the cause of later work.
 * Undefined if the envelope itself was dead-lettered.
 */
export function laterFailureOf(source: string): string | undefined {
  if (source === "effect") return "a later call failed";
  return source === "state" ? "a later step failed" : undefined;
}
