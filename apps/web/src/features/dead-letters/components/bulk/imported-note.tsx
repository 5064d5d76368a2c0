import { Note } from "@/ui/note.tsx";
import type { Selection } from "../../bulk-words.ts";

/** What a bulk replay cannot know about imported messages, if the selection has any. */
export function ImportedNote({ kinds }: Pick<Selection, "kinds">) {
  if (!kinds?.some(({ source }) => source === "external")) return null;
  return (
    <Note kind="warn" className="mt-3">
      An imported message counts as processed once its broker confirms it. Neither the dry run nor
      the canary can tell whether the other service handles it, so consider a rate limit. On Kafka
      and NATS, every subscriber gets it again. If a worker crashes, a message may be sent twice.
    </Note>
  );
}
