import { skipToken } from "@tanstack/react-query";
import { formatCount } from "@/lib/format-number.ts";
import { useTRPC } from "@/trpc/react.tsx";
import { useLiveQuery } from "@/trpc/use-live-query.ts";
import type { Job } from "./job-format.ts";

const REFRESH_MS = 2_000;

/** Says how many more have failed for the cause of a finished job, which acted only on its frozen selection. */
export function ArrivedSince({ job: { id, state, dryRun } }: { readonly job: Job }) {
  const isOver = state === "done" && !dryRun;
  const { data: count } = useLiveQuery(
    useTRPC().replayJobs.arrivedSince.queryOptions(isOver ? { id } : skipToken),
    isOver ? { deadLetters: true } : {},
    { intervalMs: REFRESH_MS, pollWhile: (found) => found !== null },
  );
  if (!count) return null;
  return (
    <p className="flex-none text-12 font-strong text-amber">
      {formatCount(count)} more {count === 1 ? "has" : "have"} arrived since this job’s selection,
      and {count === 1 ? "is" : "are"} not repaired yet.
    </p>
  );
}
