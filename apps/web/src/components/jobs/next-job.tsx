import { useQuery } from "@tanstack/react-query";
import { useRouter } from "next/navigation";
import { formatCount, formatPlural } from "@/lib/format-number.ts";
import { paths } from "@/lib/paths.ts";
import { MutationErrorNote } from "@/trpc/mutation-error-note.tsx";
import { messageOf } from "@/trpc/query-view.tsx";
import { useTRPC, useTRPCClient } from "@/trpc/react.tsx";
import { useHasPermission } from "@/trpc/use-me.ts";
import { useMutation } from "@/trpc/use-mutation.ts";
import { Button } from "@/ui/button.tsx";
import { Note } from "@/ui/note.tsx";
import type { Job } from "./bulk-format.ts";
import { isInstanceJob, itemNoun } from "./instance-job-format.ts";

/** Selects some of a job's items, and opens their own dry run. */
export function NextJobButton(props: {
  readonly job: Job;
  readonly select: "selectFailed" | "selectSucceeded";
  readonly children: string;
}) {
  const { job, select, children } = props;
  const { replayJobs, instanceJobs } = useTRPCClient();
  const router = useRouter();
  const next = useMutation({
    async mutationFn(): Promise<string> {
      const { id, hash } = await (isInstanceJob(job) ? instanceJobs : replayJobs)[select].mutate({
        id: job.id,
      });
      if (!isInstanceJob(job)) return paths.deadLetters({ selection: id });
      return paths.replayJob((await instanceJobs.dryRun.mutate({ selectionId: id, hash })).id);
    },
    onSuccess: (href) => router.push(href),
  });
  const maySelect = useHasPermission("dryRun") || isInstanceJob(job);
  if (!useHasPermission(isInstanceJob(job) ? "operate" : "replay") || !maySelect) return null;
  return (
    <div className="mt-2 grid justify-items-start gap-2">
      <Button
        size="sm"
        glyph="replay"
        disabled={next.isPending || next.isSuccess}
        onClick={() => next.mutate()}
      >
        {children}
      </Button>
      {next.error && <MutationErrorNote title="They could not be selected." error={next.error} />}
    </div>
  );
}

/** After a bulk dry run that predicts success for only some of its items, offers to act on just those. */
export function SucceededOffer(props: { readonly job: Job; readonly className?: string }) {
  const { job, className } = props;
  const { processed = 0, duplicate = 0 } = job.outcomes;
  const isOver = job.dryRun && job.state === "done";
  const enabled = isOver && job.kind === "replay" && processed + duplicate > 0;
  const letters = useQuery(
    useTRPC().replayJobs.wouldSucceed.queryOptions({ id: job.id }, { enabled }),
  );
  if (enabled && letters.isError)
    return (
      <Note kind="warn" className={className}>
        Those that would succeed could not be counted: {messageOf(letters.error)}.
      </Note>
    );
  const count = isOver && isInstanceJob(job) && job.failed > 0 ? job.succeeded : letters.data;
  if (!count || count === job.letters) return null;
  const title = `${formatCount(count)} of ${formatPlural(job.letters, itemNoun(job))} would succeed.`;
  return (
    <Note kind="info" className={className} title={title}>
      {enabled &&
        "The rest would fail, are resolved already, or depend on a service or consumer that a dry run does not call."}
      <NextJobButton job={job} select="selectSucceeded">
        {`${enabled ? "Replay" : "Continue with"} those that would succeed`}
      </NextJobButton>
    </Note>
  );
}
