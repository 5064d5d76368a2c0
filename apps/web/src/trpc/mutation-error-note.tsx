import { sentence } from "@/lib/sentence.ts";
import { Note } from "@/ui/note.tsx";
import { messageOf, wasAnswered } from "./query-view.tsx";

/**
 * Reports a failed mutation. If the server refused it, it had no effect. If no response arrived it may have succeeded,
 * and a blind retry could repeat it.
 */
export function MutationErrorNote(props: {
  readonly error: unknown;
  /** The title if the server refused, such as "The job was not started." */
  readonly title: string;
  /** Added if the server refused, such as "Nothing was changed." */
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
