import type { DryRun } from "./use-dry-run.ts";

/** Why the confirm button is disabled, or undefined if it is enabled. */
export function replayDisabledReason(form: {
  readonly way: "replay" | "resolve" | "put-back";
  readonly reason: string;
  readonly dryRun: Pick<DryRun, "answer" | "isRunning">;
  readonly isInFlight: boolean;
}): string | undefined {
  const { way, reason, dryRun, isInFlight } = form;
  if (isInFlight) return "In progress.";
  if (way === "replay") {
    const report = dryRun.answer?.report;
    if (dryRun.isRunning || report === undefined) return "Waiting for the dry run.";
    if (report.outcome === "refused") return "The dry run was refused.";
  }
  return reason.trim() === "" ? "Enter a reason." : undefined;
}
