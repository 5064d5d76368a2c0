import { keepPreviousData, type UseQueryResult, useQuery } from "@tanstack/react-query";
import { useMemo } from "react";
import type { SkeletonPage } from "@/lib/conversation-skeleton.ts";
import { useTRPCClient } from "@/trpc/react.tsx";
import { createSkeletonReader } from "./skeleton-reader.ts";

/**
 * Loads the envelope fields needed to draw a conversation.
 *
 * @param story - the subject whose story is drawn, if the URL names one
 * @param recorded - the current number of envelopes; a new value fetches the rest
 */
export function useSkeleton(
  correlationId: string,
  story: { readonly subject: string | undefined; readonly machineId: string | undefined },
  recorded: number | undefined,
): UseQueryResult<readonly SkeletonPage[]> {
  const { subject, machineId } = story;
  const client = useTRPCClient();
  const reader = useMemo(
    () =>
      createSkeletonReader((after) =>
        client.conversations.skeleton.query({
          correlationId,
          story: { subject, machineId },
          after,
        }),
      ),
    [client, correlationId, subject, machineId],
  );
  return useQuery({
    queryKey: ["conversation-skeleton", correlationId, subject, machineId, recorded ?? "first"],
    queryFn: () => reader.read(recorded),
    placeholderData: keepPreviousData,
    structuralSharing: false, // avoids comparing tens of thousands of values that never change
    staleTime: Number.POSITIVE_INFINITY,
    gcTime: 0, // the reader caches the pages
  });
}
