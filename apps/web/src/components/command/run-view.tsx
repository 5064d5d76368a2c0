import type { ComponentProps } from "react";
import { sentence } from "@/lib/sentence.ts";
import { MutationErrorNote } from "@/trpc/mutation-error-note.tsx";
import { messageOf } from "@/trpc/query-view.tsx";
import { ErrorState } from "@/ui/error-state.tsx";
import { LoadingState } from "@/ui/loading-state.tsx";
import { Note } from "@/ui/note.tsx";
import { VerdictBanner } from "@/ui/verdict-banner.tsx";
import { WaitingForWorker } from "@/ui/waiting-for-worker.tsx";
import { ReportView } from "./report-view.tsx";
import type { OperatorCommand } from "./use-operator-command.ts";
import { withRepair } from "./verdict.ts";

/** A command's dry or real run in full: its verdict and report, or why there are none yet. */
export function RunView({
  command,
  run,
  ...details
}: Omit<ComponentProps<typeof ReportView>, "report"> & {
  readonly command: OperatorCommand;
  readonly run: "dry" | "real";
}) {
  const { order, answer, isRunning, error } = command[run];
  const isDry = run === "dry";
  if (error) {
    return isDry ? (
      <ErrorState
        title="The dry run could not be started"
        consequence={`${sentence(messageOf(error))}. Nothing was changed.`}
        onRetry={() => {
          command.focusOutcome();
          command.dryRun(order);
        }}
      />
    ) : (
      <MutationErrorNote
        className="m-3.5"
        title="The request was rejected."
        consequence="Nothing was changed."
        error={error}
      />
    );
  }
  if (answer === undefined)
    return (
      isRunning && (
        <LoadingState label={isDry ? "Running the dry run" : "Waiting for a worker"} rows={6} />
      )
    );
  if (answer.report) {
    return (
      <>
        <VerdictBanner verdict={withRepair(command.verdictOf(answer.report), answer)} />
        <ReportView report={answer.report} {...details} />
      </>
    );
  }
  if (isRunning) return <WaitingForWorker command={answer} />;
  return (
    <Note
      kind="bad"
      className="m-3.5"
      title={isDry ? "The dry run failed." : "The command failed."}
    >
      The worker returned no report.{isDry && " Nothing was changed."}
    </Note>
  );
}
