import { cx } from "@/lib/cx.ts";
import { messageOf } from "@/trpc/query-view.tsx";
import { useTRPC } from "@/trpc/react.tsx";
import { useReadAgain } from "@/trpc/read-again.ts";
import { useLiveQuery } from "@/trpc/use-live-query.ts";
import { useMutation } from "@/trpc/use-mutation.ts";
import { Button } from "@/ui/button.tsx";
import { Time } from "@/ui/time.tsx";
import { describeManualCheck } from "../audit-format.ts";

const REFRESH_MS = 5_000;

/** The last manual check of the hash chain, and a button to run one. Each manual check is itself an audit entry. */
export function LastCheck() {
  const trpc = useTRPC();
  const refresh = useReadAgain(trpc.audit.pathFilter());
  const query = useLiveQuery(
    trpc.audit.lastCheck.queryOptions(),
    { audit: true },
    { intervalMs: REFRESH_MS },
  );
  const check = useMutation(trpc.audit.check.mutationOptions({ onSuccess: refresh }));
  const last = query.data;
  return (
    <span className="flex flex-wrap items-center gap-2 text-12 text-ink-3">
      <span role="status">
        {check.isError ? (
          <span className="text-red">It could not be checked: {messageOf(check.error)}.</span>
        ) : last ? (
          <>
            Last manual check by {last.by} <Time at={last.at} />,{" "}
            <span className={cx(last.brokenSeq !== undefined && "text-red")}>
              {describeManualCheck(last)}
            </span>
          </>
        ) : (
          query.isError && `The last manual check could not be loaded: ${messageOf(query.error)}.`
        )}
      </span>
      <Button size="sm" disabled={check.isPending} onClick={() => check.mutate()}>
        {check.isPending ? "Checking…" : "Check now"}
      </Button>
    </span>
  );
}
