import { REPORT_RANGES, type ReportRange } from "@/lib/report-range.ts";
import { type ExactRange, exactRangeOf } from "@/lib/time-range.ts";
import { type UrlParams, useUrlParams } from "@/lib/use-url-params.ts";
import { TimeFilter } from "@/ui/time-filter.tsx";

const DEFAULT_RANGE = "7d";

const PRESETS = (Object.keys(REPORT_RANGES) as ReportRange[])
  .filter((value) => value !== DEFAULT_RANGE)
  .map((value) => ({ value, label: REPORT_RANGES[value].label }));

/** The report's time range in the URL, ignoring invalid values. */
export function rangeOf(
  url: Pick<UrlParams, "get">,
): ExactRange & { readonly range?: ReportRange } {
  return {
    range: PRESETS.find(({ value }) => value === url.get("range"))?.value,
    ...exactRangeOf(url),
  };
}

export function RangeFilter() {
  const url = useUrlParams();
  const { range, ...exact } = rangeOf(url);
  return (
    <TimeFilter
      label="Time range"
      any={REPORT_RANGES[DEFAULT_RANGE].label}
      presets={PRESETS}
      value={{ preset: range, ...exact }}
      onChange={({ preset, from, before }) => url.set({ range: preset, from, before })}
    />
  );
}
