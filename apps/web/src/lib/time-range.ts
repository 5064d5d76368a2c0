/** An absolute time range in the URL, as ISO 8601 timestamps, so that a link means the same in every time zone. */
export interface ExactRange {
  readonly from?: string | undefined;
  readonly before?: string | undefined;
}

/** Read `from` and `before` from a URL, ignoring invalid timestamps. */
export function exactRangeOf(url: { get(name: string): string | undefined }): ExactRange {
  return { from: isoOf(url.get("from")), before: isoOf(url.get("before")) };
}

function isoOf(text: string | undefined): string | undefined {
  const at = new Date(text ?? Number.NaN);
  const year = at.getUTCFullYear();
  return year >= 1 && year <= 9999 ? at.toISOString() : undefined;
}

/**
 * Convert an ISO timestamp to the value of a `datetime-local` field.
 *
 * @param zone - `UTC` or the browser's time zone
 */
export function fieldValueOf(instant: string | undefined, zone: string): string {
  if (instant === undefined) return "";
  const at = new Date(instant);
  const offsetMs = zone === "UTC" ? 0 : at.getTimezoneOffset() * 60_000;
  return new Date(at.getTime() - offsetMs).toISOString().slice(0, "2026-11-30T08:14".length);
}

/**
 * Convert the value of a `datetime-local` field to an ISO timestamp.
 *
 * @param zone - `UTC` or the browser's time zone
 */
export function instantOfField(value: string, zone: string): string | undefined {
  return value === "" ? undefined : isoOf(zone === "UTC" ? `${value}Z` : value);
}

/** A range in words, one entry per end: `from 2026-11-30 08:00 UTC`. */
export function exactRangeWords(range: ExactRange): readonly string[] {
  return (["from", "before"] as const)
    .filter((end) => range[end] !== undefined)
    .map((end) => `${end} ${fieldValueOf(range[end], "UTC").replace("T", " ")} UTC`);
}
