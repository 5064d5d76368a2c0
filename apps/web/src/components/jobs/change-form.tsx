import { useQueryClient } from "@tanstack/react-query";
import { useState } from "react";
import { formatCount } from "@/lib/format-number.ts";
import { MutationErrorNote } from "@/trpc/mutation-error-note.tsx";
import { useTRPC } from "@/trpc/react.tsx";
import { useMutation } from "@/trpc/use-mutation.ts";
import { Button } from "@/ui/button.tsx";
import { Checkbox } from "@/ui/field.tsx";
import { ReasonField } from "@/ui/reason-field.tsx";
import { isInstanceJob } from "./instance-job-format.ts";
import type { Job } from "./job-format.ts";

export type Change = "pause" | "resume" | "cancel";

export const CHANGES: Readonly<
  Record<Change, { readonly label: string; readonly description: string }>
> = {
  pause: { label: "Pause", description: "No more work is dispatched. In-flight work finishes." },
  resume: {
    label: "Resume",
    description: "The job continues where it stopped and resets its failure count.",
  },
  cancel: {
    label: "Cancel the job",
    description: "The job stops permanently. Remaining items are left unchanged.",
  },
};

/** Confirms pausing, resuming or cancelling a job. */
export function ChangeForm(props: {
  readonly job: Job;
  readonly change: Change;
  readonly onDone: () => void;
}) {
  const { job, change, onDone } = props;
  const trpc = useTRPC();
  const queryClient = useQueryClient();
  const [reason, setReason] = useState("");
  const [retryFailed, setRetryFailed] = useState(true);
  const offersRetry = change === "resume" && !job.dryRun && job.failed > 0;
  const act = useMutation(
    (isInstanceJob(job) ? trpc.instanceJobs : trpc.replayJobs).change.mutationOptions({
      onSuccess: (changed) => {
        queryClient.setQueryData(trpc.replayJobs.get.queryKey({ id: job.id }), changed);
        onDone();
      },
    }),
  );
  const { label, description } = CHANGES[change];
  const needsReason = !job.dryRun;
  return (
    <section aria-label={label} className="mt-3 border-t border-line pt-2.5">
      <p className="mb-2 text-12 text-ink-2">{description}</p>
      {offersRetry && (
        <Checkbox
          className="mb-2"
          label={`Also retry the ${formatCount(job.failed)} that failed, unless they have changed since`}
          checked={retryFailed}
          onChange={({ target }) => setRetryFailed(target.checked)}
        />
      )}
      {needsReason && <ReasonField value={reason} autoFocus onChange={setReason} />}
      <div className="mt-2 flex gap-2">
        <Button
          size="sm"
          kind={change === "cancel" ? "danger" : "solid"}
          disabled={act.isPending || (needsReason && reason.trim() === "")}
          onClick={() =>
            act.mutate({
              id: job.id,
              change,
              reason: reason || undefined,
              ...(offersRetry && { retryFailed }),
            })
          }
        >
          {change === "cancel" ? "Cancel permanently" : `${label} now`}
        </Button>
        <Button size="sm" kind="ghost" onClick={onDone}>
          Back
        </Button>
      </div>
      {act.error && (
        <MutationErrorNote className="mt-2" title="The job was not changed." error={act.error} />
      )}
    </section>
  );
}
