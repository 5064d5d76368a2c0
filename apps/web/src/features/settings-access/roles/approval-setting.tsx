import { useQuery } from "@tanstack/react-query";
import { MutationErrorNote } from "@/trpc/mutation-error-note.tsx";
import { QueryView } from "@/trpc/query-view.tsx";
import { useTRPC } from "@/trpc/react.tsx";
import { useMutation } from "@/trpc/use-mutation.ts";
import { Card, CardHeader } from "@/ui/card.tsx";
import { Checkbox } from "@/ui/field.tsx";

/** Turns approval by a second person on or off. */
export function ApprovalSetting() {
  const trpc = useTRPC();
  const query = useQuery(trpc.approvals.required.queryOptions());
  const change = useMutation(
    trpc.approvals.setRequired.mutationOptions({ onSettled: () => query.refetch() }),
  );
  return (
    <Card label="Approval">
      <CardHeader title="Approval" sub="applies to the console, the API and the command line" />
      <QueryView query={query} what="the approval setting" consequence="It still applies." rows={1}>
        {(required) => (
          <div className="grid gap-2 px-3.5 py-2.5">
            <Checkbox
              label="Require a second person's approval for real bulk jobs and erasures"
              checked={required}
              disabled={change.isPending}
              onChange={() => change.mutate({ required: !required })}
            />
            {change.error && (
              <MutationErrorNote title="The setting was not changed." error={change.error} />
            )}
          </div>
        )}
      </QueryView>
    </Card>
  );
}
