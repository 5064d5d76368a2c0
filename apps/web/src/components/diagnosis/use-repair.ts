import { useQueryClient } from "@tanstack/react-query";
import { useEffect, useState } from "react";
import { useTRPC } from "@/trpc/react.tsx";
import { hasSettled } from "@/trpc/use-command-status.ts";
import type { OrderRequest } from "../command/order.ts";
import { useRun } from "../command/use-run.ts";

/** The latest repair on a page. It outlives the cause that it was for, so that the page can show how it ended. */
export interface Repair {
  readonly run: ReturnType<typeof useRun>;
  /** Whether its work is running, or the diagnosis is still that from before its end. */
  readonly isBusy: boolean;
  /** See `Choice.action`. */
  readonly action: string | undefined;
  readonly submit: (request: OrderRequest, action: string) => void;
}

export function useRepair(): Repair {
  const run = useRun();
  const queryClient = useQueryClient();
  const { subjects } = useTRPC();
  const settledId = run.answer && hasSettled(run.answer) ? run.answer.commandId : undefined;
  const [action, setAction] = useState<string>();
  const [diagnosedId, setDiagnosedId] = useState<string>();
  useEffect(() => {
    if (settledId === undefined) return;
    void queryClient
      .invalidateQueries({ queryKey: subjects.diagnosis.queryKey() })
      .then(() => setDiagnosedId(settledId));
  }, [settledId, queryClient, subjects]);
  return {
    run,
    action,
    submit: (request, named) => {
      setAction(named);
      run.submit(request);
    },
    isBusy: run.isRunning || (run.answer !== undefined && run.answer.commandId !== diagnosedId),
  };
}
