import { paths } from "@/lib/paths.ts";

/**
 * The link for a dead letter's correlation id. For an imported message it goes to search, because such a message is not
 * an event and may have no conversation.
 */
export function correlationPath({ source }: { readonly source: string }, correlationId: string) {
  return source === "external" ? paths.search(correlationId) : paths.conversation(correlationId);
}
