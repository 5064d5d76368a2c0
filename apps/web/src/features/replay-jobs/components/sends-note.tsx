import type { Job } from "@/components/jobs/job-format.ts";
import { formatPlural } from "@/lib/format-number.ts";
import { Note } from "@/ui/note.tsx";
import { Time } from "@/ui/time.tsx";

/**
 * For a job that sent imported messages, shows what the job is waiting for, or what is known about the messages'
 * outcome.
 */
export function SendsNote({ job }: { readonly job: Job }) {
  const { replay, waitsUntil, sent = 0, failedAgain = 0 } = job;
  if (replay === undefined || failedAgain === sent) return null;
  if (waitsUntil === undefined) {
    return (
      <Note
        kind={replay.unwatched ? "warn" : "info"}
        title={`${formatPlural(sent - failedAgain, failedAgain > 0 ? "other message" : "message")} ${replay.label.toLowerCase()}.`}
      >
        {replay.detail}
      </Note>
    );
  }
  const isCanary = job.state === "running";
  return (
    <Note
      kind={replay.unwatched ? "warn" : "info"}
      title={
        isCanary
          ? "The canary was sent. Waiting for failures to come back."
          : "Waiting for failures to come back."
      }
    >
      The wait ends at <Time at={waitsUntil} show="clock" />, once the dead-letter queue has been
      read up to then.
      {replay.unwatched && ` Failures cannot be seen now: ${replay.unwatched}.`}
      {isCanary && " To send the rest without waiting, pause and resume the job."}
    </Note>
  );
}
