import { useMutation } from "@tanstack/react-query";
import { useState } from "react";
import { useOnceFor } from "@/lib/use-once-for.ts";
import { useTRPC } from "@/trpc/react.tsx";
import type { CommandAnswer } from "./report-format.ts";
import { useCommand } from "./use-command.ts";

export interface DryRun {
  readonly answer: CommandAnswer | undefined;
  /** Whether the latest dry run, finished or in flight, was forced. */
  readonly force: boolean;
  readonly isRunning: boolean;
  readonly error: unknown;
  readonly run: (force: boolean) => void;
}

/** Starts a dry run on mount if `isWanted`, and again on each call to `run`. */
export function useDryRun(letterId: string, isWanted: boolean): DryRun {
  const trpc = useTRPC();
  const { mutate, data, isPending, error } = useMutation(trpc.deadLetters.dryRun.mutationOptions());
  const [force, setForce] = useState(false);
  const run = (forced: boolean) => {
    setForce(forced);
    mutate({ id: letterId, force: forced });
  };
  useOnceFor(isWanted ? letterId : undefined, () => run(false));
  return { answer: useCommand(letterId, data), force, isRunning: isPending, error, run };
}
