import type { PathLevel } from "@sagascope/core/internal";
import { isLookupOutcome } from "@sagascope/core/internal/reasons";
import { stepText } from "@sagascope/core/internal/words";
import { Note } from "@/ui/note.tsx";
import type { Verdict } from "@/ui/verdict-banner.tsx";
import { CommandResult } from "../command/command-result.tsx";
import type { Report } from "../command/report-format.ts";
import { verdictOf } from "../command/verdict.ts";
import type { Repair } from "./use-repair.ts";

/** How the last repair ended. A later step's failure is never reported as that of the repaired step. */
export function RepairOutcome({ repair: { run, intent } }: { readonly repair: Repair }) {
  const { status, error, isLeftOpen, isCancelledInDoubt, paths = [] } = run.answer?.repair ?? {};
  const next = paths[0]?.at(-1);
  if (!isCancelledInDoubt && intent && next?.step && !paths.flat().some(isSameStep(intent.place))) {
    const step = stepText(next);
    return (
      <Note kind="bad" title={`Stopped at another step after ${intent.action}.`}>
        {next.isCompensation ? `Undoing ${step} failed` : `Step ${step} needs attention`}
        {error ? `: ${error}` : "."}
      </Note>
    );
  }
  const hasCalled = run.answer?.report?.refusals.length === 0;
  return (
    <>
      <CommandResult
        run={run}
        verdictOf={outcomeVerdict}
        action={isLookupOutcome(run.answer?.report?.outcome ?? "") ? undefined : intent?.action}
      />
      {status === "failed" &&
        !isLeftOpen &&
        (intent?.kind === "undo-step" || intent?.kind === "retry-undo") &&
        hasCalled && (
          <p className="text-12 text-ink-2">
            The service may have undone the step despite this error. A retry has the same key, which
            protects it while the service remembers that key. Check the service before you undo the
            step by hand.
          </p>
        )}
    </>
  );
}

/** A place without an item stands for all items of its step. */
function isSameStep(place: PathLevel): (other: PathLevel) => boolean {
  return ({ machineId, subject, step, item }) =>
    machineId === place.machineId &&
    subject === place.subject &&
    step === place.step &&
    (item ?? place.item) === (place.item ?? item);
}

function outcomeVerdict(report: Report): Verdict {
  const verdict = verdictOf(report);
  if (isLookupOutcome(report.outcome) || report.outcome === "pending") return verdict;
  if (report.outcome === "dead_lettered") return { ...verdict, title: "Did not succeed" };
  if (verdict.tone === "green") return { ...verdict, title: "Succeeded", detail: "" };
  return verdict.tone === "teal"
    ? { ...verdict, title: "In progress", detail: "The outcome appears here." }
    : verdict;
}
