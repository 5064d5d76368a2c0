import { useQuery, useQueryClient } from "@tanstack/react-query";
import { useRouter } from "next/navigation";
import { formatCount } from "@/lib/format-number.ts";
import { paths } from "@/lib/paths.ts";
import { useHeldList } from "@/lib/use-held-list.ts";
import { MutationErrorNote } from "@/trpc/mutation-error-note.tsx";
import { messageOf } from "@/trpc/query-view.tsx";
import { useTRPC } from "@/trpc/react.tsx";
import { useMutation } from "@/trpc/use-mutation.ts";
import { Button } from "@/ui/button.tsx";
import { Card, CardHeader } from "@/ui/card.tsx";
import { HeldList } from "@/ui/held-list.tsx";
import { Note } from "@/ui/note.tsx";
import { ScrollArea } from "@/ui/scroll-area.tsx";
import { ApprovalDryRun, useIsDryRunLoading } from "./approval-dry-run.tsx";
import { type Approval, ApprovalFacts, approvalTitle } from "./approval-facts.tsx";

const REFRESH_MS = 5_000;
const DECIDE = {
  replay: "decideReplay",
  resolve: "decideResolve",
  operate: "decideOperate",
  erase: "decideErase",
} as const;

/** Requests for a second person's approval. Shows nothing if there are none. */
export function ApprovalRequests() {
  const query = useQuery(
    useTRPC().approvals.list.queryOptions(undefined, { refetchInterval: REFRESH_MS, staleTime: 0 }),
  );
  const { rows, hold } = useHeldList(query, {
    rowsOf: (requests) => requests,
    idOf: (request) => request.id,
    hasMore: () => false,
  });
  if (query.isError) {
    return (
      <Note kind="warn" title="Approval requests could not be loaded.">
        {messageOf(query.error)}
      </Note>
    );
  }
  if (!query.data?.length) return null;
  return (
    <Card label="Approval requests" className="flex-none">
      <CardHeader title="Approval requests" sub={countsText(query.data)} />
      <HeldList hold={hold}>
        <ScrollArea className="overflow-auto narrow:max-h-[50vh]">
          <ul className="divide-y divide-line">
            {rows.map((request) => (
              <Request
                key={request.id}
                request={request}
                onChanged={query.refetch}
                isRemoved={hold.removedIds.has(request.id)}
              />
            ))}
          </ul>
        </ScrollArea>
      </HeldList>
    </Card>
  );
}

function countsText(requests: readonly Approval[]): string {
  const pending = requests.filter(({ state }) => state === "pending").length;
  const approved = requests.filter(({ state }) => state === "approved").length;
  return `${formatCount(pending)} pending${approved > 0 ? `, ${formatCount(approved)} approved and not started` : ""}`;
}

function Request(props: {
  readonly request: Approval;
  readonly isRemoved: boolean;
  readonly onChanged: () => unknown;
}) {
  const { request, onChanged: onSettled } = props;
  const { id, permission, state, isOwn, isPermitted, targetId, hash, reason, options } = request;
  const trpc = useTRPC();
  const router = useRouter();
  const client = useQueryClient();
  const decide = useMutation(trpc.approvals[DECIDE[permission]].mutationOptions({ onSettled }));
  const opened = {
    onSettled,
    onSuccess: (started: { readonly id: string }) => {
      if (permission !== "erase") return router.push(paths.replayJob(started.id));
      // Clear the query cache, which still holds the erased customer's data, and holds the dry run under the same id as
      // the erasure.
      void client.resetQueries({ queryKey: trpc.erasure.get.queryKey() });
      void client.invalidateQueries();
      router.push(paths.erasure(started.id));
    },
  };
  const start = {
    replay: useMutation(trpc.replayJobs.start.mutationOptions(opened)),
    resolve: useMutation(trpc.replayJobs.resolve.mutationOptions(opened)),
    operate: useMutation(trpc.instanceJobs.start.mutationOptions(opened)),
    erase: useMutation(trpc.erasure.run.mutationOptions(opened)),
  }[permission];
  const areWarningsLoading = useIsDryRunLoading(request);
  const error = decide.error ?? start.error;
  const disabled = props.isRemoved || decide.isPending || start.isPending || start.isSuccess;
  return (
    <li data-row={id} className="grid gap-2 px-3.5 py-2.5">
      <div className="flex flex-wrap items-center gap-2.5 max-narrow:[&>button]:h-10 max-narrow:[&>button]:flex-1">
        <b className="font-strong wrap-anywhere">{approvalTitle(request)}</b>
        <span className="flex-1 text-12 text-ink-2 max-narrow:basis-full">
          {state === "pending"
            ? `Needs approval by a second person with the ${permission} permission`
            : `${state === "approved" ? "Approved" : "Rejected"} by ${request.decidedBy}`}
          {state === "approved" && "; the requester can now start it"}
        </span>
        {isPermitted && state !== "rejected" && (
          <Button
            size="sm"
            disabled={disabled}
            onClick={() => decide.mutate({ id, decision: "rejected" })}
          >
            {isOwn ? "Withdraw" : "Reject"}
          </Button>
        )}
        {isPermitted && state === "pending" && !isOwn && (
          <Button
            size="sm"
            kind="solid"
            disabled={disabled || areWarningsLoading}
            onClick={() => decide.mutate({ id, decision: "approved" })}
          >
            Approve
          </Button>
        )}
        {isPermitted && state === "approved" && isOwn && (
          <Button
            size="sm"
            kind="danger"
            disabled={disabled}
            onClick={() =>
              start.mutate({ id: targetId, selectionId: targetId, hash, reason, ...options })
            }
          >
            {permission === "erase" ? "Erase permanently" : "Start job"}
          </Button>
        )}
      </div>
      <div className="grid items-start gap-x-6 gap-y-2 drawer:grid-cols-2">
        <ApprovalFacts request={request} />
        {permission !== "erase" && state !== "rejected" && <ApprovalDryRun request={request} />}
      </div>
      {error && <MutationErrorNote title="Nothing was changed." error={error} />}
    </li>
  );
}
