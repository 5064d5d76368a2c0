import { type Query, skipToken, useIsFetching, useQuery } from "@tanstack/react-query";
import { DryRunOutcomes, SelectionWarnings } from "@/components/jobs/bulk-dry-run-pane.tsx";
import { resolveWarning } from "@/components/jobs/bulk-format.ts";
import { actionOf } from "@/components/jobs/job-words.ts";
import { paths } from "@/lib/paths.ts";
import { messageOf } from "@/trpc/query-view.tsx";
import { useTRPC } from "@/trpc/react.tsx";
import { Link } from "@/ui/link.tsx";
import { Note } from "@/ui/note.tsx";
import { Time } from "@/ui/time.tsx";
import type { Approval } from "./approval-facts.tsx";

const POLL_INTERVAL_MS = 1_000;

/** Whether `ApprovalDryRun` still waits for the first answer to one of its queries. */
export function useIsDryRunLoading({ dryRunId, targetId }: Approval): boolean {
  const { replayJobs } = useTRPC();
  const unanswered = { predicate: ({ state }: Query) => state.status === "pending" };
  const job = { id: dryRunId ?? "" };
  return [
    useIsFetching(replayJobs.get.queryFilter(job, unanswered)),
    useIsFetching(replayJobs.summary.queryFilter(job, unanswered)),
    useIsFetching(replayJobs.selection.queryFilter({ id: targetId }, unanswered)),
  ].some((count) => count > 0);
}

/** The dry run and the warnings that the form showed to the requester of a job. */
export function ApprovalDryRun({ request }: { readonly request: Approval }) {
  const { dryRunId, targetId, permission } = request;
  const { replayJobs } = useTRPC();
  const dryRun = useQuery(
    replayJobs.get.queryOptions(dryRunId === null ? skipToken : { id: dryRunId }, {
      refetchInterval: ({ state }) => state.data?.state === "running" && POLL_INTERVAL_MS,
    }),
  );
  const letters = useQuery(
    replayJobs.selection.queryOptions(permission === "operate" ? skipToken : { id: targetId }),
  );
  const selection = letters.data && { ...letters.data, kind: letters.data.purpose };
  const action = selection && actionOf(selection);
  const warning = selection && action === "resolve" && resolveWarning(selection);
  const error = dryRun.error ?? letters.error;
  return (
    <div className="min-w-0">
      {error && (
        <Note kind="bad" title="The dry run and its warnings could not be loaded.">
          {messageOf(error)}
        </Note>
      )}
      {(dryRun.isLoading || letters.isLoading) && (
        <p className="text-12 text-ink-3">Loading the dry run and its warnings…</p>
      )}
      {dryRun.data && (
        <>
          <p className="text-12 leading-[22px]">
            <Link href={paths.replayJob(dryRun.data.id)} className="link">
              Dry run
            </Link>{" "}
            <Time at={dryRun.data.createdAt} />
          </p>
          <DryRunOutcomes job={dryRun.data} reasons={selection?.reasons} />
        </>
      )}
      {action === "answer" && dryRunId === null && (
        <Note kind="warn">
          This answer was requested without a dry run, so its warnings are unknown.
        </Note>
      )}
      {warning && <Note kind="warn">{warning}</Note>}
      {selection && <SelectionWarnings selection={selection} />}
    </div>
  );
}
