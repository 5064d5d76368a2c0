import { Note } from "@/ui/note.tsx";
import { Time } from "@/ui/time.tsx";
import type { Instance } from "../instance.ts";

/** The instance's deferred and kept events, which its chart does not show. */
export function InstanceNotices({ instance }: { readonly instance: Instance }) {
  const { deferred, kept, status } = instance;
  const hasEnded = status !== "active";
  const ended = "The instance ended before any transition handled them.";
  const until = kept[0]?.until;
  return (
    <>
      {deferred.length > 0 && (
        <Note kind="info" title={`Deferred: ${deferred.join(", ")}.`}>
          {hasEnded
            ? ended
            : `${deferred.length > 1 ? "Each" : "It"} is kept until the instance is ready for it.`}
        </Note>
      )}
      {kept.length > 0 && (
        <Note kind="info" title={`Came early: ${kept.map(({ type }) => type).join(", ")}.`}>
          {hasEnded ? (
            ended
          ) : until ? (
            <>
              Unless a state takes it by <Time at={until} />, {kept.length > 1 ? "the first" : "it"}{" "}
              becomes a dead letter.
            </>
          ) : (
            "An early event is kept for 15 minutes. That time is paused while a call is in flight."
          )}
        </Note>
      )}
    </>
  );
}
