import { CHART_RANGES, type ChartRange } from "../lib/chart-range.ts";
import { Segmented } from "./segmented.tsx";

export function RangeChoice(props: {
  readonly value: ChartRange | undefined;
  readonly onChange: (range: ChartRange) => void;
}) {
  return (
    <>
      <span className="text-12 text-ink-2">Time range</span>
      <Segmented<ChartRange | "">
        label="Time range"
        options={CHART_RANGES}
        value={props.value ?? ""}
        onChange={(range) => range !== "" && props.onChange(range)}
      />
    </>
  );
}
