"use client";

import { ConversationPage } from "@/features/conversation/conversation-page.tsx";
import { ConversationGraph } from "@/features/conversation-graph/graphs.ts";

export function ConversationView({ correlationId }: { readonly correlationId: string }) {
  return (
    <ConversationPage
      correlationId={correlationId}
      renderGraph={(slot) => <ConversationGraph {...slot} />}
    />
  );
}
