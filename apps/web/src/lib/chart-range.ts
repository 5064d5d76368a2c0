/** The selectable time ranges of the time charts. */
export const CHART_RANGES = [
  { value: "15m", label: "15 min" },
  { value: "1h", label: "1 h" },
  { value: "24h", label: "24 h" },
  { value: "7d", label: "7 d" },
] as const;

export type ChartRange = (typeof CHART_RANGES)[number]["value"];

export const RANGE_WORDS = {
  "15m": "15 min",
  "1h": "1 h",
  "24h": "24 h",
  "7d": "7 d",
} as const satisfies Record<ChartRange, string>;

/** Parse a range from the URL, or return `fallback` if it is invalid. */
export function chartRangeOf<Fallback extends ChartRange | undefined>(
  text: string | undefined,
  fallback: Fallback,
): ChartRange | Fallback {
  return CHART_RANGES.find(({ value }) => value === text)?.value ?? fallback;
}
