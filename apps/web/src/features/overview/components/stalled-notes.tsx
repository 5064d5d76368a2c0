import { formatPlural } from "@/lib/format-number.ts";
import { paths } from "@/lib/paths.ts";
import { Link } from "@/ui/link.tsx";
import { Note } from "@/ui/note.tsx";
import type { Overview } from "../overview.ts";

/** One alert per project whose due work is not being processed. */
export function StalledNotes({ stalled }: Pick<Overview, "stalled">) {
  return stalled.map(({ project, subjects, oldestSeconds }) => (
    <Note
      key={project}
      kind="bad"
      className="flex-none"
      title={`Work is stalled in project ${project}.`}
      action={
        <Link href={paths.pipes()} className="underline">
          View workers
        </Link>
      }
    >
      Work for {formatPlural(subjects, "subject")} has been due for up to{" "}
      {formatPlural(Math.floor(oldestSeconds / 60), "minute")}, and no worker is processing it.
      Check the worker logs.
    </Note>
  ));
}
