import type { PathLevel } from "@sagascope/core/internal";
import { notifyManager, useQueryClient } from "@tanstack/react-query";
import { useEffect, useState } from "react";
import { useTRPC } from "@/trpc/react.tsx";
import { hasSettled } from "@/trpc/use-command-status.ts";
import type { OrderRequest } from "../command/order.ts";
import { useRun } from "../command/use-run.ts";
import type { Choice } from "./repair-choices.ts";
import { type Draft, EMPTY_DRAFT } from "./repair-draft.ts";

/** The latest repair on a page, and the draft of the next. Both outlive the cause that they were for. */
export interface Repair {
  readonly draft: Draft;
  readonly setDraft: (draft: Draft) => void;
  readonly run: ReturnType<typeof useRun>;
  /** Whether its work is running, or the diagnosis is still that from before its end. */
  readonly isBusy: boolean;
  readonly intent: RepairIntent | undefined;
  readonly submit: (request: OrderRequest, intent: RepairIntent) => void;
}

/** What a repair was for. */
export interface RepairIntent extends Pick<Choice, "action" | "kind"> {
  readonly place: PathLevel;
}

export function useRepair(): Repair {
  const run = useRun();
  const queryClient = useQueryClient();
  const { subjects } = useTRPC();
  const settledId = run.answer && hasSettled(run.answer) ? run.answer.commandId : undefined;
  const [intent, setIntent] = useState<RepairIntent>();
  const [diagnosedId, setDiagnosedId] = useState<string>();
  const [draft, setDraft] = useState(EMPTY_DRAFT);
  const [appliedId, setAppliedId] = useState<string>();
  // A command uses up its draft, unless it was refused.
  const { commandId, report } = run.answer ?? {};
  if (report && report.outcome !== "refused" && commandId !== appliedId) {
    setAppliedId(commandId);
    setDraft({ ...EMPTY_DRAFT, problem: draft.problem, usedFacts: draft.read?.facts });
  }
  useEffect(() => {
    if (settledId === undefined) return;
    void queryClient
      .invalidateQueries({ queryKey: subjects.diagnosis.queryKey() })
      // The page gets the new diagnosis through this queue, and must not offer the old one again before that.
      .then(() => notifyManager.schedule(() => setDiagnosedId(settledId)));
  }, [settledId, queryClient, subjects]);
  return {
    run,
    draft,
    setDraft,
    intent,
    submit: (request, chosen) => {
      setIntent(chosen);
      run.submit(request);
    },
    isBusy: run.isRunning || (run.answer !== undefined && run.answer.commandId !== diagnosedId),
  };
}
