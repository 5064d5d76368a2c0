// The judge's own calendar. It uses neither the cron library nor the time zone database.

export const MINUTE_MS = 60_000;
export const HOUR_MS = 60 * MINUTE_MS;
const DAY_MS = 24 * HOUR_MS;
/** Every occurrence is on this grid. */
export const FINE_GRID_MS = 5 * MINUTE_MS;
/** Most of them are also on this one. */
export const GRID_MS = 30 * MINUTE_MS;

const SUMMER_FROM_MS = Date.parse("2026-03-29T01:00Z");
const SUMMER_UNTIL_MS = Date.parse("2026-10-25T01:00Z");
export const CLOCK_CHANGES_MS: readonly number[] = [SUMMER_FROM_MS, SUMMER_UNTIL_MS];

/** Each zone's offset at a time in 2026. */
export const ZONES = {
  UTC: (): number => 0,
  "Asia/Kolkata": (): number => 5.5 * HOUR_MS,
  "Europe/Berlin": (atMs: number): number =>
    (atMs >= SUMMER_FROM_MS && atMs < SUMMER_UNTIL_MS ? 2 : 1) * HOUR_MS,
};

export const CRONS = {
  "*/30 * * * *": { everyHours: 0.5 },
  "0,5,30,35 * * * *": { everyHours: 0.5, againAfterMs: FINE_GRID_MS },
  "0 * * * *": { everyHours: 1 },
  "0 */3 * * *": { everyHours: 3 },
  "30 2 * * *": { hours: [2.5] },
  "30 0,2,4,7 * * *": { hours: [0.5, 2.5, 4.5, 7.5] },
};

export interface Timetable {
  readonly cron: keyof typeof CRONS;
  readonly timeZone: keyof typeof ZONES;
}

/** The local date and time, without the offset, if the timetable has an occurrence at `atMs`. */
export function findOccurrence({ cron, timeZone }: Timetable, atMs: number): string | undefined {
  const localMs = (ms: number): number => ms + ZONES[timeZone](ms);
  const rule = CRONS[cron];
  const nowMs = localMs(atMs);
  // A time of day occurs when the local clock first reaches or passes it.
  const earlier = Array.from({ length: 18 }, (_, steps) => atMs - (steps + 1) * FINE_GRID_MS);
  const reachedMs = Math.max(...earlier.map(localMs));
  const occurs =
    "everyHours" in rule
      ? [0, "againAfterMs" in rule ? rule.againAfterMs : 0].includes(
          nowMs % (rule.everyHours * HOUR_MS),
        )
      : rule.hours
          .map((hour) => nowMs - (nowMs % DAY_MS) + hour * HOUR_MS)
          .some((ms) => reachedMs < ms && ms <= nowMs);
  return occurs ? new Date(nowMs).toISOString().slice(0, 19) : undefined;
}
