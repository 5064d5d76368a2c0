import { sentence } from "@/lib/sentence.ts";
import { Note } from "@/ui/note.tsx";
import { messageOf, wasAnswered } from "./query-view.tsx";

/**
 * Reports a failed mutation. A mutation that the server refused had no effect. One that got no response may have
 * succeeded, so the note warns the user to check before retrying.
 */
export function MutationErrorNote(props: {
  readonly error: unknown;
  /** The title shown if the server refused the mutation, such as "The job was not started." */
  readonly title: string;
  /** A sentence appended if the server refused the mutation, such as "Nothing was changed." */
  readonly consequence?: string;
  readonly className?: string;
}) {
  const { error, title, consequence, className } = props;
  const why = `${sentence(messageOf(error))}.`;
  if (wasAnswered(error)) {
    return (
      <Note kind="bad" className={className} title={title}>
        {consequence ? `${why} ${consequence}` : why}
      </Note>
    );
  }
  return (
    <Note kind="bad" className={className} title="The result is unknown.">
      {why} Check the history before you retry.
    </Note>
  );
}
