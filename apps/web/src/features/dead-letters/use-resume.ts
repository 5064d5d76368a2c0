import { useMutation } from "@tanstack/react-query";
import { type RouterOutputs, useTRPC } from "@/trpc/react.tsx";
import { hasEnded, useCommandStatus } from "@/trpc/use-command-status.ts";
import type { Report } from "./report-format.ts";
import { useLetterKeys } from "./use-command.ts";

type Letter = Pick<
  RouterOutputs["deadLetters"]["get"],
  "id" | "machineId" | "consumer" | "subject"
>;
type Answer = RouterOutputs["operations"]["resume"];

export interface Resume {
  readonly answer: Answer | undefined;
  readonly report: Report | undefined;
  /** The revision to resume from. Undefined means the revision just before the failure. */
  readonly askedRevision: number | undefined;
  readonly isRunning: boolean;
  readonly error: unknown;
  readonly run: (options: { readonly revision?: number; readonly reason?: string }) => void;
}

/** Resumes a dead letter's instance, as a dry run or for real. */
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
  const answer = useCommandStatus(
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

/** Converts an instance action's report to the shape of a replay report. */
function asReport(report: NonNullable<Answer["report"]>, letterId: string): Report {
  return { ...report, letterId };
}
