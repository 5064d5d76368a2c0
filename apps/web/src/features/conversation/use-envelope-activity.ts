import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { useTRPCClient } from "@/trpc/react.tsx";
import type { ConversationActivity } from "./conversation.ts";

/** The number of sequence numbers that fit in one request URL. */
const CHUNK = 100;
/**
 * The most envelopes whose activity is loaded; further envelopes are drawn without it. A drawing exceeds this only when
 * the end of a very long chain is selected.
 */
const SEQS_MAX = 800;
const NO_ACTIVITY: readonly ConversationActivity[] = [];

/**
 * Loads how the drawn envelopes were published and processed. If the request fails, the envelopes are drawn without
 * this activity.
 *
 * @param readAt - when the conversation was last fetched; a new value refetches the activity
 */
export function useEnvelopeActivity(
  seqs: readonly string[],
  readAt: number,
): readonly ConversationActivity[] {
  const client = useTRPCClient();
  const { data = NO_ACTIVITY } = useQuery({
    queryKey: ["conversation-deeds", seqs.join(" "), readAt],
    queryFn: async () => {
      const answers = chunksOf(seqs.slice(0, SEQS_MAX)).map((chunk) =>
        client.conversations.deeds.query({ seqs: chunk }),
      );
      return (await Promise.all(answers)).flat();
    },
    enabled: seqs.length > 0,
    placeholderData: keepPreviousData,
    gcTime: 0, // every fetch has its own key, so cached results are never reused
  });
  return data;
}

function chunksOf(seqs: readonly string[]): string[][] {
  return Array.from({ length: Math.ceil(seqs.length / CHUNK) }, (_, at) =>
    seqs.slice(at * CHUNK, (at + 1) * CHUNK),
  );
}
