import { paths } from "@/lib/paths.ts";

/** The link for a dead letter's correlation id. An imported message is not an event, so it may have no conversation. */
export function correlationPath({ source }: { readonly source: string }, correlationId: string) {
  return source === "external" ? paths.search(correlationId) : paths.conversation(correlationId);
}
