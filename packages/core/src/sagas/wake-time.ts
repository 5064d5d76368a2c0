/** The maximum delay of any timer: 100 years. */
export const SLEEP_MAX_MS = 100 * 365 * 24 * 60 * 60 * 1_000;
/**
 * Timestamps in this range are probably in seconds: as milliseconds they would be before 1974, and as seconds they are
 * 1973 or later.
 */
const SECONDS = { min: 1e8, max: 1e11 };
const ISO_DATE =
  /^(\d{4}-\d\d-\d\d)(?:[T ](\d\d:\d\d(?::\d\d(?:\.\d+)?)?) ?(Z|[+-]\d\d(?::?\d\d)?)?)?$/i;

/** The `type` of the failure of a step whose time could not be computed. */
export const INVALID_TIME = "InvalidDate";

/** The end of a sleep in milliseconds since 1970, or the reason why it could not be computed. */
export type WakeTime = number | { readonly problem: string };

/** The end of a sleep of this duration. A negative duration has already elapsed. */
export function wakeTimeAfter(durationMs: unknown, nowMs: number, option = "durationMs"): WakeTime {
  if (typeof durationMs === "number" && Number.isFinite(durationMs))
    return bounded(nowMs + Math.max(0, Math.ceil(durationMs)), nowMs);
  return {
    problem: `${option} returned ${shown(durationMs)}, which is not a number of milliseconds`,
  };
}

/**
 * The end of a sleep until this date. Parsing is stricter than `new Date`, which reads `null` or `"5"` as a past date,
 * and 30 February as a day in March.
 */
export function wakeTimeAt(date: unknown, nowMs: number): WakeTime {
  const time = timeOf(date);
  if (typeof time === "string") return { problem: `until returned ${shown(date)}, which ${time}` };
  return bounded(time, nowMs);
}

/** @returns the time, or a clause that explains why the value is invalid */
function timeOf(date: unknown): number | string {
  if (typeof date === "string") return timeOfText(date);
  if (typeof date === "number" && date >= SECONDS.min && date < SECONDS.max)
    return "looks like seconds; multiply it by 1000";
  const time = typeof date === "number" || isDate(date) ? new Date(date).getTime() : Number.NaN;
  return Number.isNaN(time) ? "is not a date" : time;
}

function timeOfText(text: string): number | string {
  const [, day, clock, zone] = ISO_DATE.exec(text) ?? [];
  if (day === undefined) return "is not an ISO 8601 date";
  if (clock !== undefined && zone === undefined) return "has no time zone; add 'Z' or an offset";
  const offset = (zone ?? "Z")
    .toUpperCase()
    .replace(/^(.\d\d):?(\d\d)?$/, (_all, hours, minutes = "00") => `${hours}:${minutes}`);
  const time = Date.parse(`${day}T${clock ?? "00:00"}${offset}`);
  return Number.isNaN(time) || !new Date(day).toISOString().startsWith(day)
    ? "does not exist"
    : time;
}

function bounded(timeMs: number, nowMs: number): WakeTime {
  return timeMs - nowMs <= SLEEP_MAX_MS
    ? timeMs
    : { problem: "it would end in more than 100 years" };
}

/** Whether a value is a `Date`, including one from another JavaScript realm. */
function isDate(value: unknown): value is Date {
  return Object.prototype.toString.call(value) === "[object Date]";
}

function shown(value: unknown): string {
  return typeof value === "string" ? `'${value.slice(0, 40)}'` : String(value);
}
