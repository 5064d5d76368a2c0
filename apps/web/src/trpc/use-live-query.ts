import {
  type QueryKey,
  type UseQueryOptions,
  type UseQueryResult,
  useQuery,
  useQueryClient,
} from "@tanstack/react-query";
import { useEffect, useState } from "react";
import type { LiveFilter } from "@/server/live/live-filter.ts";
import { useLive, useLiveState } from "./live-provider.tsx";
import { readAgain } from "./read-again.ts";
import { createThrottle } from "./throttle.ts";

const REFETCH_MS = 250; // default minimum time between refetches; users cannot read a page that updates faster
const POLL_MS = 15_000; // polling interval in case notifications are lost; a live stream triggers refetches itself
const POLL_TIMED_MS = 5_000;
const FALLBACK_POLL_MS = 3_000;

/**
 * `useQuery` that refetches when data matching the filter may have changed, at most once per `intervalMs` (default
 * 250). Polls if there is no stream, and keeps its data while paused. `pollWhile` is for data that changes with time
 * alone.
 */
export function useLiveQuery<Data, Failure, Shown, Key extends QueryKey>(
  options: UseQueryOptions<Data, Failure, Shown, Key>,
  filter: LiveFilter,
  {
    intervalMs = REFETCH_MS,
    pollWhile,
  }: { readonly intervalMs?: number; readonly pollWhile?: (data: Data) => boolean } = {},
): UseQueryResult<Shown, Failure> {
  const queryClient = useQueryClient();
  const { state } = useLiveState();
  const [throttle] = useState(() => createThrottle(intervalMs));
  useEffect(() => throttle.cancel, [throttle]);
  useLive(filter, () => throttle.call(() => void readAgain(queryClient, options.queryKey)));
  return useQuery({
    staleTime: 0, // refetch on mount: cached data missed all notifications while no page observed it
    ...options,
    refetchInterval: ({ state: { data, status } }) =>
      state !== "paused" && data !== undefined && pollWhile?.(data)
        ? POLL_TIMED_MS
        : pollMs(state, status === "error"),
    refetchOnWindowFocus: state === "paused" ? false : "always",
  });
}

/**
 * The polling interval, or false for no polling. A failed query is polled even while the stream is live, because there
 * may be no later notification to trigger a refetch.
 */
function pollMs(state: string, hasFailed: boolean): number | false {
  if (state === "paused" || (state === "live" && !hasFailed)) return false;
  return state === "stale" ? FALLBACK_POLL_MS : POLL_MS;
}
