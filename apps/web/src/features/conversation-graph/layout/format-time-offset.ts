import { formatDuration } from "../../../lib/format-duration.ts";

/** Durations longer than this are shown without hundredths of a second. */
const HUNDREDTHS_UNTIL_MS = 100_000;

/** For example, `6.20 s` or `4 min 2 s`. */
export function formatTimeOffset(ms: number): string {
  return Math.abs(ms) < HUNDREDTHS_UNTIL_MS ? `${(ms / 1000).toFixed(2)} s` : formatDuration(ms);
}
