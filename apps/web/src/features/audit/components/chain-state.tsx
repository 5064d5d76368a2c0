import { cx } from "@/lib/cx.ts";
import { messageOf } from "@/trpc/query-view.tsx";
import { UNBATCHED, useTRPC } from "@/trpc/react.tsx";
import { useLiveQuery } from "@/trpc/use-live-query.ts";
import { Glyph } from "@/ui/glyph.tsx";
import { Time } from "@/ui/time.tsx";
import { describeChainVerification } from "../audit-format.ts";

const REFRESH_MS = 5_000; // long, because each verification rehashes the rows

/** Shows whether the audit log's rows still match their stored hashes. */
export function ChainState() {
  const trpc = useTRPC();
  const query = useLiveQuery(
    // The server verifies at most once per five seconds. An unbatched request keeps the list from waiting for it.
    trpc.audit.verification.queryOptions(undefined, { trpc: UNBATCHED }),
    { audit: true },
    { intervalMs: REFRESH_MS },
  );
  if (query.data === undefined) {
    return (
      <span className="text-12 text-ink-3">
        {query.isError
          ? `The chain could not be checked: ${messageOf(query.error)}.`
          : "Checking the chain…"}
      </span>
    );
  }
  const { isSound, words } = describeChainVerification(query.data);
  return (
    <span
      role={isSound ? "status" : "alert"}
      className={cx(
        "flex items-center gap-1.5 text-12 font-medium",
        isSound ? "text-green" : "text-red",
      )}
    >
      <Glyph name={isSound ? "st-done" : "alert"} size="sm" />
      {words}
      <span className="font-normal text-ink-3">
        automatically at <Time at={query.data.checkedAt} />
        {query.isError && `; not since: ${messageOf(query.error)}`}
      </span>
    </span>
  );
}
