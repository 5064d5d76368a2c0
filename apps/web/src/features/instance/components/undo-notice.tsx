import { UNDO_EVENT } from "@/lib/event-words.ts";
import { Note } from "@/ui/note.tsx";
import { Time } from "@/ui/time.tsx";
import type { Moment, Step } from "../instance.ts";

/** Says when a saga that was undone had completed, and who asked for the undo, when and why. */
export function UndoNotice({ moment: { instance, steps } }: { readonly moment: Moment }) {
  if (instance.undo === undefined) return null;
  const { reason } = instance.undo;
  const completion = steps.findLast(({ phase }) => phase === "completed");
  const request = steps.findLast(({ event }) => event === UNDO_EVENT);
  const title = (
    <>
      Undo requested
      {request && (
        <>
          {" "}
          <Time at={request.at} /> by {requesterOf(request)}
        </>
      )}
      {instance.parent && " for its parent saga"}.
    </>
  );
  return (
    <Note kind="info" title={title}>
      The saga had completed
      {completion && (
        <>
          {" "}
          <Time at={completion.at} />
        </>
      )}
      .{reason && ` Reason: ${reason}`}
    </Note>
  );
}

function requesterOf({ actor, causeKind }: Step): string {
  return actor ?? (causeKind === "command" ? "an operator" : "an application");
}
