import { paths } from "@/lib/paths.ts";
import type { RouterOutputs } from "@/trpc/react.tsx";
import { ButtonLink } from "@/ui/button.tsx";
import { Note } from "@/ui/note.tsx";

type Letter = Pick<
  RouterOutputs["deadLetters"]["get"],
  "reason" | "resolvedAt" | "consumer" | "subject" | "call" | "instance"
>;

/** Advice for an open dead letter that a retry would not fix. Renders nothing for any other dead letter. */
export function ReasonAdvice(props: { readonly letter: Letter; readonly mayOperate: boolean }) {
  const { reason, resolvedAt, consumer, subject, call, instance } = props.letter;
  if (resolvedAt !== null) return null;
  switch (reason) {
    case "unstorable_result":
      return (
        <Note
          kind="warn"
          title="The call succeeded, and the instance waits for its result."
          action={
            props.mayOperate && (
              <ButtonLink
                kind="solid"
                after="arrow"
                href={paths.instance(consumer, subject, { act: "skip", call: call?.ref })}
              >
                Supply the result
              </ButtonLink>
            )
          }
        >
          A replay calls the service again with the same idempotency key, so its effect is repeated
          unless the service deduplicates.
        </Note>
      );
    case "paused":
      return (
        <Note kind="info" title="The saga waits at this step, and has compensated nothing.">
          Deploy the fix, then replay: the step runs again with the same idempotency key. To
          compensate instead, cancel the saga, then replay.
        </Note>
      );
    case "unknown_outcome":
      return (
        <Note kind="warn" title="A replay runs the step’s compensation.">
          It does not retry the call. Check the downstream service first: if the call had no effect,
          resolve this dead letter without a replay.
        </Note>
      );
    case "unused_event":
      return instance?.status === "active" ? (
        <Note kind="info" title="A replay delivers the event to the instance again." />
      ) : (
        <Note kind="warn" title="The instance has ended, so it cannot take this event.">
          Handle the event manually, for example by refunding a payment, then resolve this dead
          letter.
        </Note>
      );
    default:
      return null;
  }
}
