/** Round axis ticks from 0 up to at least `max`. */
export function niceTicks(max: number, wanted = 3): readonly number[] {
  if (!(max > 0)) return [0, 1];
  const step = niceStep(max / wanted);
  const count = Math.max(1, Math.ceil(max / step - 1e-9));
  return Array.from({ length: count + 1 }, (_tick, at) => Number((at * step).toPrecision(12)));
}

/** Round up to 1, 2 or 5 times a power of ten. */
function niceStep(atLeast: number): number {
  const power = 10 ** Math.floor(Math.log10(atLeast));
  const factor = [1, 2, 5, 10].find((each) => each * power >= atLeast * (1 - 1e-9)) ?? 10;
  return factor * power;
}

/**
 * Convert counts per bucket to rates per second. The last bucket is incomplete, so it is divided by its elapsed time.
 *
 * @param nowMs - when the counts were taken
 */
export function perSecond(
  values: readonly number[],
  { sinceMs, bucketMs }: { readonly sinceMs: number; readonly bucketMs: number },
  nowMs: number,
): readonly number[] {
  const last = values.length - 1;
  const passedMs = Math.min(bucketMs, Math.max(ELAPSED_MIN_MS, nowMs - sinceMs - last * bucketMs));
  return values.map((value, at) => (value * 1_000) / (at === last ? passedMs : bucketMs));
}

/**
 * The minimum elapsed time by which the last bucket is divided. Without it, a single event at the start of a bucket
 * would show as a spike.
 */
const ELAPSED_MIN_MS = 10_000;
