import { type ComponentProps, useState } from "react";
import { sentence } from "@/lib/sentence.ts";
import { messageOf } from "@/trpc/query-view.tsx";
import { CheckItem } from "@/ui/check-item.tsx";
import { LoadingState } from "@/ui/loading-state.tsx";
import { Note } from "@/ui/note.tsx";
import { VerdictBanner } from "@/ui/verdict-banner.tsx";
import { WaitingForWorker } from "@/ui/waiting-for-worker.tsx";
import { checksOf, type Report } from "./report-format.ts";
import { ReportView } from "./report-view.tsx";
import type { Run } from "./use-run.ts";
import { changedVerdict, verdictOf } from "./verdict.ts";

export interface DryRunDetails extends Omit<ComponentProps<typeof ReportView>, "report"> {
  /** Set for an advised repair. Its report is then folded, except for the warnings. */
  readonly repair?: AdvisedRepair | undefined;
}

interface AdvisedRepair {
  /** What it does, to follow "Would". */
  readonly effect: string;
  readonly hasParent: boolean;
}

/** A dry run's verdict and report, or why there are none yet. */
export function DryRunView({
  run,
  repair,
  ...details
}: DryRunDetails & { readonly run: Run | undefined }) {
  const { answer, error } = run ?? {};
  if (error || (answer && !answer.report && !run?.isRunning))
    return (
      <Note kind="bad" className="m-3.5" title="The dry run failed.">
        {error ? sentence(messageOf(error)) : "The worker returned no report"}. Nothing was changed.
      </Note>
    );
  if (!answer) return <LoadingState label="Running the dry run" rows={repair ? 1 : 4} />;
  if (!answer.report) return <WaitingForWorker command={answer} />;
  if (repair) return <Brief report={answer.report} repair={repair} kind={run?.order?.kind} />;
  return (
    <>
      <VerdictBanner verdict={verdictOf(answer.report)} />
      <ReportView report={answer.report} {...details} />
    </>
  );
}

function Brief(props: {
  readonly report: Report;
  readonly repair: AdvisedRepair;
  readonly kind?: string;
}) {
  const { report, repair, kind } = props;
  const [isOpen, setIsOpen] = useState(false);
  const verdict = changedVerdict(report) ?? verdictOf(report);
  const calls = [...new Set(report.effects.map(({ src }) => src))].join(", ");
  const isCalling = calls !== "" && kind !== "take-refusal";
  const first = isCalling ? `Calls ${calls}.` : "Makes no call of its own.";
  // The report covers one transition of one saga.
  const movesSaga = "kind" in report && report.kind !== "retry";
  const next = movesSaga
    ? ` The remaining steps or compensations follow${repair.hasParent ? ", also in its parent saga" : ""}.`
    : "";
  const detail = kind === "lookup" ? "Sends nothing but the question." : first + next;
  const isAccepted = verdict.tone === "green" || verdict.tone === "teal";
  // A key's age and what its lookup does are shown even if they are no warning.
  const checks = report.checks.filter(
    ({ ok, code }) => !ok || code === "key_age" || code === "lookup",
  );
  const warnings = checksOf({ ...report, checks }).filter(({ kind }) => kind !== "refusal");
  return (
    <>
      <VerdictBanner
        className="px-3 py-1.5!"
        verdict={isAccepted ? { ...verdict, title: `Would ${repair.effect}`, detail } : verdict}
      />
      {warnings.length > 0 && !isOpen && (
        <ul className="px-3 pt-1.5 text-12 wrap-anywhere">
          {warnings.map((line) => (
            <CheckItem key={line.text} line={line} />
          ))}
        </ul>
      )}
      <details open={isOpen} onToggle={({ currentTarget }) => setIsOpen(currentTarget.open)}>
        <summary className="cursor-pointer px-3 py-1 text-12 text-ink-2">Full report</summary>
        {isOpen && <ReportView report={report} />}
      </details>
    </>
  );
}
