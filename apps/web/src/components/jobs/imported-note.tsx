import { Note } from "@/ui/note.tsx";
import type { Selection } from "./bulk-format.ts";

/** Warns about the limits of a bulk replay if the selection contains imported messages. */
export function ImportedNote({ kinds }: Pick<Selection, "kinds">) {
  if (!kinds?.some(({ source }) => source === "external")) return null;
  return (
    <Note kind="warn" className="mt-3">
      The dry run cannot tell whether the other service handles an imported message. The job counts
      failures that come back to the dead-letter queue, so set the canary wait above the service’s
      retry time, and consider a rate limit. On Kafka and NATS, every subscriber gets it again. If a
      worker crashes, a message may be sent twice.
    </Note>
  );
}
