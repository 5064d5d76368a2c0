import { Sparkline } from "@/ui/sparkline.tsx";
import { Td } from "@/ui/table.tsx";
import type { TrendValue } from "@/ui/trend-runs.ts";

/** A sparkline of the backlog over the page's time range, or "no backlog" if there was none. */
export function TrendCell(props: {
  readonly values: readonly TrendValue[] | undefined;
  readonly isBad?: boolean;
}) {
  return (
    <Td className={props.isBad ? "text-red" : "text-ink-3"}>
      {props.values ? (
        <Sparkline values={props.values} height={18} from={0} className="min-w-16" />
      ) : (
        <span className="sr-only">no backlog</span>
      )}
    </Td>
  );
}
