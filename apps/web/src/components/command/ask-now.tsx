import type { LastLookup } from "@sagascope/core/internal";
import { actionWords } from "@sagascope/core/internal/words";
import { useQueryClient } from "@tanstack/react-query";
import { useEffect } from "react";
import { sentence } from "@/lib/sentence.ts";
import { useTRPC } from "@/trpc/react.tsx";
import { readAllAgain } from "@/trpc/read-again.ts";
import { Button } from "@/ui/button.tsx";
import { Note } from "@/ui/note.tsx";
import { CommandResult } from "./command-result.tsx";
import { type Run, useRun } from "./use-run.ts";

/** A lookup changes nothing at its provider, so the operator is not asked for a reason. */
const REASON = "Asked the provider about a pending call";
const POLL_MS = 1_000;

const ANSWERS = {
  pending: { kind: "info", title: "The provider has not finished the call yet." },
  nothing: { kind: "warn", title: "The provider does not find the call." },
  failure: { kind: "bad", title: "The lookup failed." },
} as const;

/** Runs the lookups of an instance's pending calls with one click, and shows the answer on a line of its own. */
export function AskNow(props: {
  readonly machineId: string;
  readonly subject: string;
  readonly lastLookup: LastLookup | undefined;
}) {
  const { machineId, subject, lastLookup } = props;
  const run = useRun();
  const askedAt = run.answer?.requestedAt;
  const found =
    askedAt && lastLookup && new Date(lastLookup.at) >= askedAt ? lastLookup : undefined;
  usePolling(askedAt !== undefined && found === undefined);
  const ask = (): void => {
    if (!run.isRunning)
      run.submit({ order: { kind: "retry", machineId, subject }, dryRun: false, reason: REASON });
  };
  return (
    <>
      <Button glyph="search" onClick={ask}>
        {actionWords("ask-now").label}
      </Button>
      {run.order && (
        <div className="w-full pb-1 wrap-anywhere">
          {found ? <Note {...ANSWERS[found.found]}>{found.error}</Note> : <Progress run={run} />}
        </div>
      )}
    </>
  );
}

function Progress({ run }: { readonly run: Run }) {
  const report = run.answer?.report;
  if (report?.outcome === "processed") return <Note kind="info" title="Asking the provider…" />;
  // Usually a scheduled lookup is running, and its answer then replaces this.
  if (report?.outcome === "refused")
    return (
      <Note kind="warn" title="No lookup was started.">
        {sentence(report.refusals.join("; "))}
      </Note>
    );
  return <CommandResult run={run} />;
}

/** A lookup that finds the same as before sends no notification. */
function usePolling(isOn: boolean): void {
  const queryClient = useQueryClient();
  const trpc = useTRPC();
  useEffect(() => {
    if (!isOn) return;
    const { subjects, instances } = trpc;
    const keys = [
      subjects.diagnosis.queryKey(),
      instances.get.queryKey(),
      instances.saga.queryKey(),
    ];
    const timer = setInterval(() => {
      for (const queryKey of keys) void readAllAgain(queryClient, { queryKey });
    }, POLL_MS);
    return () => clearInterval(timer);
  }, [isOn, queryClient, trpc]);
}
