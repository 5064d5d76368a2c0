"use client";

import type { UseQueryResult } from "@tanstack/react-query";
import { type ReactNode, useMemo, useState } from "react";
import { NotFoundState } from "@/components/not-found-state.tsx";
import { StoryCutNote } from "@/components/story-cut-note.tsx";
import { formatCount } from "@/lib/format-number.ts";

import { useUrlParams } from "@/lib/use-url-params.ts";
import { isNotFound, QueryView } from "@/trpc/query-view.tsx";
import { useTRPC } from "@/trpc/react.tsx";
import { useGeneratedTypes } from "@/trpc/use-generated-types.ts";
import { useLiveQuery } from "@/trpc/use-live-query.ts";
import { Card } from "@/ui/card.tsx";
import { LoadingState } from "@/ui/loading-state.tsx";
import { Note } from "@/ui/note.tsx";
import { ConversationTitle } from "./components/conversation-title.tsx";
import { EnvelopeDock } from "./components/envelope-dock.tsx";
import {
  type Conversation,
  type ConversationActivity,
  type DrawnCounts,
  type SkeletonPage,
  summaryOf,
} from "./conversation.ts";
import { openingEnvelopeOf } from "./opening-envelope.ts";
import { useEnvelopeActivity } from "./use-envelope-activity.ts";
import { useSkeleton } from "./use-skeleton.ts";

/** The envelopes that have their own box, and the drawing's counts. */
export interface DrawnEnvelopes {
  readonly seqs: readonly string[];
  readonly counts: DrawnCounts;
}

/** The props passed to `renderGraph`. */
export interface GraphSlot {
  readonly source: {
    readonly pages: readonly SkeletonPage[];
    readonly marks: {
      readonly waiting: readonly Pick<
        Conversation["waiting"][number],
        "eventId" | "sink" | "attempts"
      >[];
      readonly letters: readonly Omit<Conversation["letters"][number], "id">[];
    };
  };
  readonly activity: readonly ConversationActivity[];
  readonly generatedTypes: readonly string[];
  readonly selected: string | undefined;
  readonly onSelect: (id: string) => void;
  readonly onDrawn: (drawn: DrawnEnvelopes) => void;
}

interface ConversationPageProps {
  readonly correlationId: string;
  readonly renderGraph: (slot: GraphSlot) => ReactNode;
}

const REFRESH_MS = 1_000; // limited, because each refresh lays out the graph again

function useConversation(correlationId: string) {
  const trpc = useTRPC();
  const url = useUrlParams();
  const subject = url.get("subject") || undefined;
  const machineId = url.get("machine") || undefined;
  const query = useLiveQuery(
    trpc.conversations.get.queryOptions({ correlationId, story: { subject, machineId } }),
    // A story can continue under any correlation id.
    { correlations: [correlationId], anyInstance: true, deadLetters: true },
    { intervalMs: REFRESH_MS },
  );
  // The envelope pages (the skeleton) load in parallel with the conversation query, not after it.
  return {
    query,
    skeleton: useSkeleton(correlationId, { subject, machineId }, query.data?.recorded),
  };
}

/** The envelopes of a conversation and its story, and the details of the selected one. */
export function ConversationPage({ correlationId, renderGraph }: ConversationPageProps) {
  const { query, skeleton } = useConversation(correlationId);
  if (isNotFound(query.error)) {
    return (
      <Card>
        <NotFoundState title={`No envelope of ${correlationId} is recorded.`}>
          It may have expired.
        </NotFoundState>
      </Card>
    );
  }
  return (
    <QueryView
      query={query}
      what="the conversation"
      consequence="There may be envelopes."
      rows={12}
    >
      {(conversation) => (
        <Chain
          conversation={conversation}
          skeleton={skeleton}
          readAt={query.dataUpdatedAt}
          renderGraph={renderGraph}
        />
      )}
    </QueryView>
  );
}

interface ChainProps {
  readonly conversation: Conversation;
  readonly skeleton: UseQueryResult<readonly SkeletonPage[]>;
  /** When the conversation was last fetched. */
  readonly readAt: number;
  readonly renderGraph: ConversationPageProps["renderGraph"];
}

const NO_SEQS: readonly string[] = [];

function useGraph({ conversation, skeleton, readAt }: ChainProps) {
  const [drawn, setDrawn] = useState<DrawnEnvelopes>();
  const activity = useEnvelopeActivity(drawn?.seqs ?? NO_SEQS, readAt);
  const marks = useMarks(conversation);
  const source = useMemo(
    () => (skeleton.data ? { pages: skeleton.data, marks } : undefined),
    [skeleton.data, marks],
  );
  return { drawn, setDrawn, activity, source };
}

/** Chosen once, so that new envelopes do not replace the details that the user is reading. */
function useOpeningEnvelope({ conversation, skeleton }: ChainProps): string | undefined {
  const [chosen, setChosen] = useState<string>();
  const opening = chosen ?? openingEnvelopeOf(skeleton.data ?? [], conversation.letters);
  if (opening !== chosen) setChosen(opening);
  return opening;
}

function Chain(props: ChainProps) {
  const { conversation, skeleton, renderGraph } = props;
  const { correlationId } = conversation;
  const url = useUrlParams();
  const { drawn, setDrawn, activity, source } = useGraph(props);
  const generatedTypes = useGeneratedTypes();
  const opening = useOpeningEnvelope(props);
  const selected = url.get("event") ?? opening;
  const onSelect = (id: string) => url.set({ event: id });
  return (
    <>
      <ConversationTitle
        conversation={conversation}
        summary={summaryOf(conversation, drawn?.counts)}
      />
      {conversation.isCut && <StoryCutNote subject={conversation.subject ?? correlationId} />}
      <UnmarkedProblemsNote conversation={conversation} />
      <Card label="Graph" className="flex min-h-80 flex-1 flex-col overflow-hidden">
        <QueryView
          query={skeleton}
          what="the envelopes"
          consequence="There are envelopes."
          rows={8}
          grows
        >
          {() =>
            source && generatedTypes ? (
              renderGraph({
                source,
                activity,
                generatedTypes,
                selected,
                onSelect,
                onDrawn: setDrawn,
              })
            ) : (
              <LoadingState label="Drawing the conversation" rows={8} />
            )
          }
        </QueryView>
      </Card>
      {selected && (
        <EnvelopeDock
          id={conversation.joined.find(({ id }) => id === selected)?.ref ?? selected}
          correlationId={correlationId}
          activity={activity}
        />
      )}
    </>
  );
}

/**
 * Warns when the graph marks only some dead letters or pending deliveries. The title counts all of them, but only a
 * limited number are loaded.
 */
function UnmarkedProblemsNote({ conversation }: { readonly conversation: Conversation }) {
  const { letters, letterCount, waiting, waitingCount } = conversation;
  if (letterCount <= letters.length && waitingCount <= waiting.length) return null;
  return (
    <Note kind="warn" title="Not all problems are marked.">
      {formatCount(letters.length)} of {formatCount(letterCount)} dead letters and{" "}
      {formatCount(waiting.length)} of {formatCount(waitingCount)} waiting envelopes are marked in
      the drawing, the oldest of each.
    </Note>
  );
}

/**
 * The pending deliveries and dead letters to mark in the graph. Returns the same object while they are unchanged,
 * although each response is a new object because it contains dates.
 */
function useMarks({ waiting, letters }: Conversation): GraphSlot["source"]["marks"] {
  const key = JSON.stringify({
    waiting: waiting.map(({ eventId, sink, attempts }) => ({ eventId, sink, attempts })),
    letters: letters.map(({ id: _id, ...letter }) => letter),
  });
  return useMemo(() => JSON.parse(key), [key]);
}
