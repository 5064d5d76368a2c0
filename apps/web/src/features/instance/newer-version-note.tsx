import { Note } from "@/ui/note.tsx";
import type { Instance } from "./instance.ts";

interface Props {
  readonly instance: Pick<Instance, "version" | "status" | "heldBecause">;
  readonly newer: NonNullable<Instance["newerVersion"]>;
}

/** Notes that new instances start on a different chart from the one shown. */
export function NewerVersionNote({ instance, newer }: Props) {
  const title =
    newer.version === instance.version
      ? `New instances use another chart, also labeled version ${newer.version}.`
      : `New instances use version ${newer.version}.`;
  return (
    <Note kind="info" title={title}>
      This instance {verbOf(instance)} on the chart shown here; the structure is{" "}
      {newer.sameStructure ? "the same" : "different"}.
    </Note>
  );
}

/**
 * The verb that describes the instance in the note. It avoids implying that the instance can progress, because a worker
 * reports a missing chart version only once an instance of that version has work.
 */
function verbOf({ status, heldBecause }: Props["instance"]): string {
  if (heldBecause !== undefined) return "is held";
  return status === "active" ? "remains" : "finished";
}
