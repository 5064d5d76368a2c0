import { useTRPC } from "./react.tsx";
import { useLiveQuery } from "./use-live-query.ts";

const REFRESH_MS = 2_000;

/** How many of the requests that the user may see are waiting for a decision. */
export function usePendingApprovals(): number {
  const { data = [] } = useLiveQuery(
    useTRPC().approvals.list.queryOptions(),
    { audit: true },
    { intervalMs: REFRESH_MS },
  );
  return data.filter(({ state }) => state === "pending").length;
}
