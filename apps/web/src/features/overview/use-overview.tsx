import { chartRangeOf } from "@/lib/chart-range.ts";
import { useUrlParams } from "@/lib/use-url-params.ts";
import { useTRPC } from "@/trpc/react.tsx";
import { useLiveQuery } from "@/trpc/use-live-query.ts";
import { RangeChoice } from "@/ui/range-choice.tsx";

const REFRESH_MS = 2_000; // limited, because the query aggregates whole tables

/** The live overview for the time range in the URL, and the control that changes the range. */
export function useOverview() {
  const trpc = useTRPC();
  const url = useUrlParams();
  const chosen = chartRangeOf(url.get("range"), undefined);
  const query = useLiveQuery(
    trpc.overview.get.queryOptions({ range: chosen }, { placeholderData: (old) => old }),
    { anyInstance: true, deadLetters: true, workers: true },
    // Poll too: no notification is sent when work becomes late, or when the time range moves on.
    {
      intervalMs: REFRESH_MS,
      pollWhile: () => true,
    },
  );
  const ageMs = query.data?.totalsAgeMaxMs ?? 0;
  const rangeChoice = (
    <>
      {ageMs > 0 && <span className="text-12 text-ink-2">Counted every {ageMs / 1_000} s</span>}
      <RangeChoice value={chosen ?? query.data?.range} onChange={(range) => url.set({ range })} />
    </>
  );
  return { query, rangeChoice };
}
