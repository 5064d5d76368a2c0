import { sentence } from "@/lib/sentence.ts";
import { Note } from "@/ui/note.tsx";
import type { Instance } from "../instance.ts";

/** What keeps an instance from moving, or waits inside it, that its chart does not show. */
export function InstanceNotices({ instance }: { readonly instance: Instance }) {
  const { heldBecause, deferred, status } = instance;
  return (
    <>
      {heldBecause !== undefined && (
        <Note kind="warn" title="Held: the worker has no code for this version.">
          {sentence(heldBecause)}.
        </Note>
      )}
      {deferred.length > 0 && (
        <Note kind="info" title={`Deferred: ${deferred.join(", ")}.`}>
          {status === "active"
            ? "Each is kept until a transition takes it."
            : "The instance ended before any transition took them."}
        </Note>
      )}
    </>
  );
}
