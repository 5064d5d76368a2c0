const DAY_MS = 24 * 60 * 60 * 1000;

const formats = new Map<string, Intl.DateTimeFormat>();

/** Get a cached formatter. Creating a formatter is about 100 times slower than using one. */
function formatFor(zone: string, key: string, options: Intl.DateTimeFormatOptions) {
  const id = `${key} ${zone}`;
  const known = formats.get(id);
  if (known) return known;
  const made = new Intl.DateTimeFormat("en-GB", { ...options, timeZone: zone });
  formats.set(id, made);
  return made;
}

const CLOCK = { hour: "2-digit", minute: "2-digit", second: "2-digit" } as const;

/** The time of day: `14:31:52`, or `14:31:52.010` to distinguish steps within one second. */
export function formatClock(at: Date, zone: string, withMs = false): string {
  return withMs
    ? formatFor(zone, "ms", { ...CLOCK, fractionalSecondDigits: 3 }).format(at)
    : formatFor(zone, "s", CLOCK).format(at);
}

/** Format a date as `12 Aug`, adding the year unless it is the current year. */
export function formatDay(at: Date, now: Date, zone: string): string {
  const yearOf = (date: Date) => formatFor(zone, "only year", { year: "numeric" }).format(date);
  const sameYear = yearOf(at) === yearOf(now); // years are compared in the viewer's time zone
  const day = { day: "numeric", month: "short" } as const;
  return sameYear
    ? formatFor(zone, "day", day).format(at)
    : formatFor(zone, "year", { ...day, year: "numeric" }).format(at);
}

export function isSameDay(one: Date, other: Date, zone: string): boolean {
  const dayOf = (at: Date) => formatFor(zone, "date", { dateStyle: "short" }).format(at);
  return dayOf(one) === dayOf(other);
}

/** The shortest unambiguous form: the time for today, the weekday and time within six days, otherwise the date. */
export function formatMoment(at: Date, now: Date, zone: string): string {
  const ageMs = Math.abs(now.getTime() - at.getTime());
  if (isSameDay(at, now, zone)) return formatClock(at, zone);
  if (ageMs < 6 * DAY_MS) {
    return formatFor(zone, "weekday", { weekday: "short", hour: "2-digit", minute: "2-digit" })
      .format(at)
      .replace(",", "");
  }
  return formatDay(at, now, zone);
}

/** The label for a bucket's start in a plot that covers `spanMs`: `14:31` up to a day, `Fri 12:00` under a week, else `21 Aug 12:00`. */
export function formatBucket(at: Date, spanMs: number, zone: string): string {
  const clock = formatFor(zone, "bucket", { hour: "2-digit", minute: "2-digit" }).format(at);
  if (spanMs <= DAY_MS) return clock;
  const day =
    spanMs < 7 * DAY_MS
      ? formatFor(zone, "bucket weekday", { weekday: "short" })
      : formatFor(zone, "day", { day: "numeric", month: "short" });
  return `${day.format(at)} ${clock}`;
}

/** The full timestamp with its zone, for tooltips: `21 Aug 2026, 14:31:52.010 GMT+2`. */
export function formatFull(at: Date, zone: string): string {
  return formatFor(zone, "full", {
    day: "numeric",
    month: "short",
    year: "numeric",
    ...CLOCK,
    fractionalSecondDigits: 3,
    timeZoneName: "short",
  }).format(at);
}

/** The short name of a zone at an instant: `UTC`, `CET`, `GMT-5`. */
export function formatZone(at: Date, zone: string): string {
  const parts = formatFor(zone, "zone", { timeZoneName: "short" }).formatToParts(at);
  return parts.find(({ type }) => type === "timeZoneName")?.value ?? zone;
}
