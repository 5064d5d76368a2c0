import type { PathLevel } from "@sagascope/core/internal";
import { useQueryClient } from "@tanstack/react-query";
import { useEffect, useState } from "react";
import { useTRPC } from "@/trpc/react.tsx";
import { hasSettled } from "@/trpc/use-command-status.ts";
import type { OrderRequest } from "../command/order.ts";
import { useRun } from "../command/use-run.ts";
import type { Choice } from "./repair-choices.ts";

/** The latest repair on a page. It outlives the cause that it was for, so that the page can show how it ended. */
export interface Repair {
  readonly run: ReturnType<typeof useRun>;
  /** Whether its work is running, or the diagnosis is still that from before its end. */
  readonly isBusy: boolean;
  readonly intent: RepairIntent | undefined;
  readonly submit: (request: OrderRequest, intent: RepairIntent) => void;
}

/** What a repair was for. */
export interface RepairIntent extends Pick<Choice, "action" | "isUndo"> {
  readonly place: PathLevel;
}

export function useRepair(): Repair {
  const run = useRun();
  const queryClient = useQueryClient();
  const { subjects } = useTRPC();
  const settledId = run.answer && hasSettled(run.answer) ? run.answer.commandId : undefined;
  const [intent, setIntent] = useState<RepairIntent>();
  const [diagnosedId, setDiagnosedId] = useState<string>();
  useEffect(() => {
    if (settledId === undefined) return;
    void queryClient
      .invalidateQueries({ queryKey: subjects.diagnosis.queryKey() })
      .then(() => setDiagnosedId(settledId));
  }, [settledId, queryClient, subjects]);
  return {
    run,
    intent,
    submit: (request, chosen) => {
      setIntent(chosen);
      run.submit(request);
    },
    isBusy: run.isRunning || (run.answer !== undefined && run.answer.commandId !== diagnosedId),
  };
}
