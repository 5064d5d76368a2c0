export const MINUTE_MS = 60_000;
export const HOUR_MS = 60 * MINUTE_MS;
export const DAY_MS = 24 * HOUR_MS;

/** Units for wording a duration, with their length in milliseconds, longest first. */
export const TIME_UNITS = [
  ["day", 86_400_000],
  ["hour", 3_600_000],
  ["minute", 60_000],
  ["second", 1_000],
] as const;

/** A duration in the longest unit that divides it, such as "90 minutes". */
export function exactDurationText(ms: number): string {
  const [unit, unitMs] = TIME_UNITS.find(([, length]) => ms % length === 0) ?? ["millisecond", 1];
  const count = ms / unitMs;
  return `${count} ${unit}${count === 1 ? "" : "s"}`;
}
