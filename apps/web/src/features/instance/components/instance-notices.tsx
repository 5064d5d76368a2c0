import { Note } from "@/ui/note.tsx";
import type { Instance } from "../instance.ts";

/** The instance's deferred events, which its chart does not show. */
export function InstanceNotices({ instance }: { readonly instance: Instance }) {
  const { deferred, status } = instance;
  if (deferred.length === 0) return null;
  return (
    <Note kind="info" title={`Deferred: ${deferred.join(", ")}.`}>
      {status === "active"
        ? "Each is kept until a transition handles it."
        : "The instance ended before any transition handled them."}
    </Note>
  );
}
