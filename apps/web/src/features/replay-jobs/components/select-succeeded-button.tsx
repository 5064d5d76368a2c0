import { useMutation } from "@tanstack/react-query";
import { useRouter } from "next/navigation";
import type { Job } from "@/components/jobs/job-format.ts";
import { formatCount } from "@/lib/format-number.ts";
import { paths } from "@/lib/paths.ts";
import { MutationErrorNote } from "@/trpc/mutation-error-note.tsx";
import { useTRPCClient } from "@/trpc/react.tsx";
import { Button } from "@/ui/button.tsx";

/** Narrows a dry run to the instances that passed. The new selection gets its own dry run, which an approval requires. */
export function SelectSucceededButton({ job }: { readonly job: Job }) {
  const { instanceJobs } = useTRPCClient();
  const router = useRouter();
  const select = useMutation({
    async mutationFn() {
      const { id, hash } = await instanceJobs.selectSucceeded.mutate({ id: job.id });
      return instanceJobs.dryRun.mutate({ selectionId: id, hash });
    },
    onSuccess: ({ id }) => router.push(paths.replayJob(id)),
  });
  return (
    <>
      {select.error && <MutationErrorNote title="Nothing was selected." error={select.error} />}
      <Button
        kind="solid"
        disabled={select.isPending || select.isSuccess}
        onClick={() => select.mutate()}
      >
        Continue with the {formatCount(job.succeeded)} that would succeed
      </Button>
    </>
  );
}
