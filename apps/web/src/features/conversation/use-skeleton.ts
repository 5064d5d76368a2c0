import { keepPreviousData, type UseQueryResult, useQuery } from "@tanstack/react-query";
import { useMemo } from "react";
import type { SkeletonPage } from "@/lib/conversation-skeleton.ts";
import { useTRPCClient } from "@/trpc/react.tsx";
import { createSkeletonReader } from "./skeleton-reader.ts";

/**
 * Loads the envelope fields needed to draw a conversation.
 *
 * @param subject - the subject whose story is drawn, if the URL names one
 * @param recorded - the current number of envelopes; a new value fetches the rest
 */
export function useSkeleton(
  correlationId: string,
  subject: string | undefined,
  recorded: number | undefined,
): UseQueryResult<readonly SkeletonPage[]> {
  const client = useTRPCClient();
  const reader = useMemo(
    () =>
      createSkeletonReader((after) =>
        client.conversations.skeleton.query({ correlationId, story: { subject }, after }),
      ),
    [client, correlationId, subject],
  );
  return useQuery({
    queryKey: ["conversation-skeleton", correlationId, subject, recorded ?? "first"],
    queryFn: () => reader.read(recorded),
    placeholderData: keepPreviousData,
    structuralSharing: false, // avoids comparing tens of thousands of values that never change
    staleTime: Number.POSITIVE_INFINITY,
    gcTime: 0, // the reader caches the pages
  });
}
