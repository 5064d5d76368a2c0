import { formatPlural } from "@/lib/format-number.ts";
import { Note } from "@/ui/note.tsx";
import type { Job } from "../job-words.ts";

/** That a job attempts each dead letter once, so those that failed or were held back need another. */
export function LeftOpenNote({ job }: { readonly job: Job }) {
  const count = job.failed + (job.failedAgain ?? 0) + job.held;
  if (job.kind !== "replay" || job.dryRun || count === 0) return null;
  return (
    <Note kind="info" title={`This job leaves ${formatPlural(count, "dead letter")} open.`}>
      It does not retry those that failed or were held back
      {job.state === "paused" && ", even if you resume it"}. Once the cause is fixed, select them on
      Dead letters and replay them in a new job.
    </Note>
  );
}
