import {
  adviceOf,
  LATE_COMPENSATION,
  reasonTextsOf,
  refusalNoteOf,
} from "@sagascope/core/internal/reasons";
import { paths } from "@/lib/paths.ts";
import { sentence } from "@/lib/sentence.ts";
import type { RouterOutputs } from "@/trpc/react.tsx";
import { ButtonLink } from "@/ui/button.tsx";
import { Note } from "@/ui/note.tsx";

type Letter = Pick<
  RouterOutputs["deadLetters"]["get"],
  "reason" | "resolvedAt" | "consumer" | "subject" | "call" | "instance" | "inDoubt" | "errors"
>;

/** Advice for an open dead letter that a retry would not fix. Renders nothing for any other dead letter. */
export function ReasonAdvice(props: { readonly letter: Letter; readonly mayOperate: boolean }) {
  const { reason, resolvedAt, consumer, subject, call, instance, inDoubt } = props.letter;
  const advice = adviceOf(reason, inDoubt);
  const { replay } = reasonTextsOf(reason);
  // A failed instance has its own card for resuming.
  if (resolvedAt !== null || advice === null || reason === "dead_letter_state") return null;
  if (reason === "unknown_outcome" && props.letter.errors.at(-1)?.name === LATE_COMPENSATION)
    return (
      <Note kind="warn" title="The service confirmed late that it undid the step.">
        An operator had already answered for it. A saga that is still running and relies on the step
        starts no further one. Correct the step in its service if necessary, then resolve the dead
        letter.
      </Note>
    );
  if (reason === "unknown_outcome" && props.letter.errors.at(-1)?.name === "LateSuccess")
    return (
      <Note kind="warn" title="The step took effect.">
        Its service has reported that. Unless it has been undone since, undo it or keep it.
      </Note>
    );
  if (reason === "unknown_outcome")
    return (
      <Note kind="warn" title="The step may have taken effect.">
        Look it up in its service first. If it took effect, keep it or undo it. If it did not,
        record that.
      </Note>
    );
  if (["unused_event", "instance_done"].includes(reason) && instance?.status === "active")
    return <Note kind="info" title="A replay delivers the event to the instance again." />;
  return (
    <Note
      kind={reason === "paused" && !inDoubt ? "info" : "warn"}
      title={`${sentence(advice.situation)}.`}
      action={
        (reason === "unstorable_result" || inDoubt?.kind === "call") &&
        props.mayOperate && (
          <ButtonLink
            kind={inDoubt ? undefined : "solid"}
            after="arrow"
            href={paths.instance(consumer, subject, { act: "skip", call: call?.ref })}
          >
            {inDoubt ? "Skip the call…" : "Supply the result"}
          </ButtonLink>
        )
      }
    >
      {refusalNoteOf(props.letter)} {sentence(advice.action)}. {replay && `${sentence(replay)}.`}
    </Note>
  );
}
