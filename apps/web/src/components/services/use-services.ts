import { type RouterOutputs, useTRPC } from "@/trpc/react.tsx";
import { useLiveQuery } from "@/trpc/use-live-query.ts";

export type Service = RouterOutputs["services"]["list"][number];

const REFRESH_MS = 1_000;

/** Every service that can be paused. It is also polled, because no notification is sent when a pause ends or a gate closes. */
export function useServices() {
  return useLiveQuery(
    useTRPC().services.list.queryOptions(),
    { audit: true },
    { intervalMs: REFRESH_MS, pollWhile: () => true },
  );
}
