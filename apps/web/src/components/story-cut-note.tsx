import { Note } from "@/ui/note.tsx";

/** Says that a story has reached the limits of one read. */
export function StoryCutNote({ subject }: { readonly subject: string }) {
  return (
    <Note kind="warn" title={`The story of ${subject} is too large to read in full.`}>
      Some of its envelopes, instances or dead letters may be missing here.
    </Note>
  );
}
