import { useMutation, useQuery } from "@tanstack/react-query";
import { useRouter } from "next/navigation";
import { formatCount, formatPlural } from "@/lib/format-number.ts";
import { paths } from "@/lib/paths.ts";
import { MutationErrorNote } from "@/trpc/mutation-error-note.tsx";
import { messageOf } from "@/trpc/query-view.tsx";
import { type RouterOutputs, useTRPC } from "@/trpc/react.tsx";
import { useMe } from "@/trpc/use-me.ts";
import { Button } from "@/ui/button.tsx";
import { Note } from "@/ui/note.tsx";

interface Props {
  readonly job: Pick<
    RouterOutputs["replayJobs"]["get"],
    "id" | "kind" | "dryRun" | "state" | "letters" | "outcomes"
  >;
  readonly className?: string;
}

/** After a bulk dry run that predicts success for only some of its dead letters, offers to replay just those. */
export function ReplaySucceeded({ job, className }: Props) {
  if (job.kind !== "replay" || !job.dryRun || job.state !== "done") return null;
  const { processed = 0, duplicate = 0 } = job.outcomes;
  return processed + duplicate > 0 ? <Offer job={job} className={className} /> : null;
}

function Offer({ job: { id, letters }, className }: Props) {
  const trpc = useTRPC();
  const router = useRouter();
  const me = useMe();
  const count = useQuery(trpc.replayJobs.wouldSucceed.queryOptions({ id }));
  const select = useMutation(
    trpc.replayJobs.selectSucceeded.mutationOptions({
      onSuccess: (selection) => router.push(paths.deadLetters({ selection: selection.id })),
    }),
  );
  if (!me.data?.permissions.includes("replay")) return null;
  if (count.isError) {
    return (
      <Note
        kind="warn"
        className={className}
        title="Those that would succeed could not be counted:"
      >
        {messageOf(count.error)}.
      </Note>
    );
  }
  if (!count.data || count.data === letters) return null;
  return (
    <Note
      kind="info"
      className={className}
      title={`${formatCount(count.data)} of ${formatPlural(letters, "dead letter")} would succeed.`}
    >
      The rest would fail, are resolved already, or depend on a service or consumer that a dry run
      does not call.
      <div className="mt-2">
        <Button
          size="sm"
          glyph="replay"
          disabled={select.isPending || select.isSuccess}
          onClick={() => select.mutate({ id })}
        >
          Replay those that would succeed
        </Button>
      </div>
      {select.error && (
        <MutationErrorNote
          className="mt-2"
          title="They could not be selected."
          error={select.error}
        />
      )}
    </Note>
  );
}
