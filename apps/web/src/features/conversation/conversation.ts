import type { RouterOutputs } from "@/trpc/react.tsx";

/** A conversation without its envelopes, which are loaded as `SkeletonPage`s. */
export type Conversation = RouterOutputs["conversations"]["get"];
/** A page of the conversation's envelopes, with only the fields needed to draw them. */
export type SkeletonPage = RouterOutputs["conversations"]["skeleton"];
/** How one envelope was published and processed. */
export type ConversationActivity = RouterOutputs["conversations"]["deeds"][number];
/** An envelope with its masked data and its effects. */
export type Envelope = RouterOutputs["envelopes"]["get"];

/** Counts that are available once the conversation is drawn. */
export interface DrawnCounts {
  readonly envelopes: number;
  readonly services: number;
  /** Causes that are referenced but were not recorded. */
  readonly gaps: number;
}

/** The figures shown in a conversation's title. */
export interface Summary {
  readonly subject: string;
  /** The deduplicated envelope count or, until that is known, the number of stored rows. */
  readonly envelopes: number;
  readonly services: number | undefined;
  readonly tookMs: number;
  readonly gaps: number;
}

export function summaryOf(conversation: Conversation, drawn: DrawnCounts | undefined): Summary {
  const { correlationId, subject, recorded, startedAt, lastAt, participants } = conversation;
  return {
    subject: subject ?? participants[0]?.subject ?? correlationId,
    envelopes: drawn?.envelopes ?? recorded,
    services: drawn?.services,
    tookMs: startedAt && lastAt ? lastAt.getTime() - startedAt.getTime() : 0,
    gaps: drawn?.gaps ?? 0,
  };
}
