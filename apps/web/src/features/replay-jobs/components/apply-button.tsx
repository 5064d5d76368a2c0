import { useState } from "react";
import { ofInstances } from "@/components/jobs/bulk-format.ts";
import { describeJobAction, isNothingToApply } from "@/components/jobs/instance-job-format.ts";
import { JobForm } from "@/components/jobs/job-form.tsx";
import type { Job } from "@/components/jobs/job-format.ts";
import { actionTitle } from "@/components/jobs/job-words.ts";
import { Button } from "@/ui/button.tsx";
import { Dialog } from "@/ui/dialog.tsx";

/** Applies an instance dry run for real: asks for a reason, and starts the job. */
export function ApplyButton({ job }: { readonly job: Job }) {
  const [open, setOpen] = useState(false);
  const title = actionTitle(job);
  const close = () => setOpen(false);
  const isMixed = job.state === "done" && job.failed > 0;
  if (isNothingToApply(job)) {
    return <span className="text-12 text-ink-2">Nothing to apply: no instance would succeed.</span>;
  }
  return (
    <>
      <Button kind={isMixed ? "plain" : "solid"} onClick={() => setOpen(true)}>
        {title}…
      </Button>
      <Dialog open={open} onClose={close} label={title} className="m-auto w-[940px]">
        <JobForm selection={ofInstances({ ...job, id: job.selectionId })} onClose={close}>
          <p className="wrap-anywhere">
            <b className="font-strong">{describeJobAction(job)}.</b> An instance that has taken a
            transition since it was selected is skipped.
          </p>
        </JobForm>
      </Dialog>
    </>
  );
}
