import { useTRPC } from "./react.tsx";
import { useLiveQuery } from "./use-live-query.ts";

const REFRESH_MS = 2_000;

/** How many of the requests that the user may see are waiting for a decision, and how many for their start. */
export function usePendingApprovals(): Readonly<
  Record<"approvalsPending" | "approvalsUnused", number>
> {
  const { data = [] } = useLiveQuery(
    useTRPC().approvals.list.queryOptions(),
    { audit: true },
    { intervalMs: REFRESH_MS },
  );
  return {
    approvalsPending: data.filter(({ state }) => state === "pending").length,
    approvalsUnused: data.filter(({ state }) => state === "approved").length,
  };
}
