const GROUPED = new Intl.NumberFormat("en-GB");

/** Format a count with thousands separators: `12,118`. */
export function formatCount(count: number): string {
  return GROUPED.format(count);
}

/** Format a count. Returns `…` if the count is unknown, and `≥ 10,000` if counting stopped at a limit. */
export function formatKnownCount(count: number | undefined, isLowerBound = false): string {
  if (count === undefined) return "…";
  return isLowerBound ? `≥ ${formatCount(count)}` : formatCount(count);
}

/** A count with its noun: `1 job`, `214 jobs`. */
export function formatPlural(count: number, one: string, many = `${one}s`): string {
  return `${formatCount(count)} ${count === 1 ? one : many}`;
}

/** Decimal, as in the CLI. */
const KILO = 1_000;

/** A size: `312 bytes`, `4.2 kB`, `1.1 MB`. */
export function formatBytes(bytes: number): string {
  if (bytes < KILO) return formatPlural(bytes, "byte");
  const kb = bytes / KILO;
  if (kb < KILO) return `${trim(kb)} kB`;
  const mb = kb / KILO;
  return mb < KILO ? `${trim(mb)} MB` : `${trim(mb / KILO)} GB`;
}

function trim(value: number): string {
  return value < 10 ? value.toFixed(1) : formatCount(Math.round(value));
}

/** A per-second rate, with fewer decimals as it grows: `0.42`, `3.1`, `148`. */
export function formatRate(perSecond: number): string {
  if (perSecond === 0) return "0";
  if (perSecond < 1) return perSecond.toFixed(2);
  return perSecond < 10 ? perSecond.toFixed(1) : formatCount(Math.round(perSecond));
}

/** Format a fraction from 0 to 1: `0.6 %`, `12 %`. */
export function formatPercent(share: number): string {
  return `${(share * 100).toFixed(share !== 0 && share < 0.1 ? 1 : 0)} %`;
}
