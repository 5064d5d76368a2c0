import { type RouterInputs, useTRPC } from "@/trpc/react.tsx";
import { useLiveQuery } from "@/trpc/use-live-query.ts";
import { usePendingApprovals } from "@/trpc/use-pending-approvals.ts";
import { listRows } from "./list-rows.ts";

const SIDEBAR_REFRESH_MS = 5_000;

/** The live list of what may need a person. */
export function useSituation(intervalMs: number, input: RouterInputs["incidents"]["list"] = {}) {
  const approvals = usePendingApprovals();
  return useLiveQuery(
    useTRPC().incidents.list.queryOptions(input, {
      placeholderData: (old) => old,
      select: (found) => ({ ...found, ...approvals }),
    }),
    { anyInstance: true, deadLetters: true, workers: true },
    // Poll too: no notification is sent when work becomes late, or when a source, intake or retry changes its status.
    { intervalMs, pollWhile: () => true },
  );
}

/** The number of rows on the first screen. Both read one cached query, so they agree. */
export function useIncidentCount(): number | undefined {
  const { data, isError } = useSituation(SIDEBAR_REFRESH_MS);
  return data && !isError ? listRows(data).length : undefined;
}
