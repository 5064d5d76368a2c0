import { useMutation } from "@tanstack/react-query";
import { type RouterOutputs, useTRPC } from "@/trpc/react.tsx";
import { hasEnded, useFollowed } from "@/trpc/use-followed.ts";
import type { Report } from "./report-words.ts";
import { useLetterKeys } from "./use-command.ts";

type Letter = Pick<
  RouterOutputs["deadLetters"]["get"],
  "id" | "machineId" | "consumer" | "subject"
>;
type Answer = RouterOutputs["operations"]["resume"];

/** Having an instance do again what it failed at, or asking what that would come to. */
export interface Resume {
  readonly answer: Answer | undefined;
  readonly report: Report | undefined;
  /** From which revision that was asked; absent for right before the failure. */
  readonly askedRevision: number | undefined;
  readonly isRunning: boolean;
  readonly error: unknown;
  readonly run: (options: { readonly revision?: number; readonly reason?: string }) => void;
}

/** A dry run of resuming a letter's instance, or the real one. */
export function useResume(letter: Letter, dryRun: boolean): Resume {
  const trpc = useTRPC();
  const { mutate, data, variables, isPending, error } = useMutation(
    trpc.operations.resume.mutationOptions(),
  );
  const { id: letterId, subject } = letter;
  const machineId = letter.machineId ?? letter.consumer;
  const run: Resume["run"] = (options) =>
    mutate({ machineId, subject, letterId, dryRun, ...options });
  const letterKeys = useLetterKeys(letterId);
  const answer = useFollowed(
    data,
    (id) => trpc.operations.command.queryOptions({ id }),
    dryRun ? [] : letterKeys,
  );
  const isRunning = isPending || (answer !== undefined && !hasEnded(answer));
  return {
    answer,
    report: answer?.report && asReport(answer.report, letterId),
    askedRevision: variables?.revision,
    isRunning,
    error,
    run,
  };
}

/** The story of an action on an instance, told as that of a replay is. */
function asReport(report: NonNullable<Answer["report"]>, letterId: string): Report {
  const { outcome, ...rest } = report;
  return { ...rest, letterId, outcome: outcome === "failed" ? "dead_lettered" : outcome };
}
