import { checkCodeOf } from "@sagascope/core/internal/reasons";
import { type OperatorAction, outcomeWords, type Standing } from "@sagascope/core/internal/words";
import { sentence } from "@/lib/sentence.ts";
import type { Verdict } from "@/ui/verdict-banner.tsx";
import {
  asksOnly,
  type CommandAnswer,
  changeOf,
  leavesLetterOpen,
  type Report,
  runsCompensation,
} from "./report-format.ts";

/** A real run's verdict. Its report says only what the command started, so the result of that work takes precedence. */
export function withRepair(verdict: Verdict, { repair }: Pick<CommandAnswer, "repair">): Verdict {
  if (repair === undefined) return verdict;
  const { calls, text } = repair.aftermath ?? {};
  // If a call that the command started has failed, prefer this text: it has the error and the instance's resulting state.
  const failure = calls === "failed" ? text : undefined;
  if (verdict.tone !== "green" && verdict.tone !== "teal")
    return { ...verdict, detail: failure ?? verdict.detail };
  if (repair.isDeferred) {
    const detail = "Nothing is compensated until the step that has stopped is retried or settled.";
    return { title: "Cancellation recorded", detail, tone: "amber", glyph: "st-stuck" };
  }
  if (repair.isCancelledInDoubt)
    return {
      title: "Applied, but needs a check",
      detail: sentence(repair.detail ?? ""),
      ...STANDING_STYLES.warning,
    };
  if (repair.isLeftOpen) {
    const detail = `${sentence(repair.detail ?? "")}.`;
    return { title: "Needs a check", detail, ...STANDING_STYLES.warning };
  }
  if (repair.status === "failed") {
    const detail = failure ?? repair.error ?? sentence(repair.detail ?? "");
    return { title: "Did not succeed", detail, tone: "red", glyph: "st-failed" };
  }
  if (
    text !== undefined &&
    (repair.status === "running" || calls === "running" || calls === "accepted")
  )
    return { title: "In progress", detail: text, ...STANDING_STYLES.progress };
  if (text !== undefined && calls !== undefined && calls !== "succeeded")
    return {
      title: "Applied, but a call did not succeed",
      detail: text,
      ...STANDING_STYLES.warning,
    };
  if (repair.status === "running" && verdict.tone === "green") {
    const detail = "The command was accepted. The outcome of its work appears here.";
    return { title: "In progress", detail, tone: "teal", glyph: "call" };
  }
  if (repair.status === "succeeded" && verdict.tone === "teal")
    return { title: "Done", detail: text ?? "Its work has succeeded.", ...STANDING_STYLES.success };
  return text === undefined ? verdict : { ...verdict, detail: text };
}

export const STANDING_STYLES = {
  success: { tone: "green", glyph: "st-done" },
  progress: { tone: "teal", glyph: "call" },
  neutral: { tone: "plain", glyph: "info" },
  warning: { tone: "amber", glyph: "alert" },
  failure: { tone: "red", glyph: "st-failed" },
} as const satisfies Record<Standing, Partial<Verdict>>;

/** Summarizes a report by what becomes of its instance or dead letter. */
export function verdictOf(report: Report): Verdict {
  const { dryRun, kind, error, refusals } = report;
  // A dialog's dry run names no facts, so its `target` check can fail only for another reason.
  const changed = dryRun || refusals.length === 0 ? undefined : changedVerdict(report);
  if (changed) return changed;
  if (leavesLetterOpen(report) && report.outcome === (dryRun ? "retrying" : "processed")) {
    const title = `${dryRun ? "Would repeat" : "Repeated"} the earlier undo`;
    const detail = "The step may still be in effect, so the dead letter stays open.";
    return { title, detail, ...STANDING_STYLES.warning };
  }
  const isForced = report.outcome === "processed" && report.checks.some((one) => one.forcible);
  if (kind === "migrate" && isForced) {
    const title = `${dryRun ? "Would migrate" : "Migrated"} by force`;
    const detail = "A step may run twice, or never be compensated.";
    return { title, detail, ...STANDING_STYLES.warning };
  }
  if (kind === "undo" && isForced && dryRun) {
    const title = "Would undo by force";
    const detail = "A compensation whose provider has forgotten the step’s key may do nothing.";
    return { title, detail, ...STANDING_STYLES.warning };
  }
  const action = actionOf(report);
  // The end of a backoff only starts an attempt.
  const isAttempt = kind === "retry" && action === "instance" && report.outcome === "processed";
  const outcome = isAttempt ? "retrying" : report.outcome;
  const { text, standing, explanation } = outcomeWords(outcome, action, dryRun);
  const detail =
    sentence(refusals.join("; ")) ||
    (error && `${error.name}: ${error.message}`) ||
    (explanation ? `${sentence(explanation)}.` : detailOf({ ...report, outcome }, action));
  return { title: sentence(text), detail, ...STANDING_STYLES[standing] };
}

/** The verdict for a command that named facts which have changed since; undefined for any other. */
export function changedVerdict(report: Report): Verdict | undefined {
  const change = changeOf(report);
  if (change === undefined) return undefined;
  const title = report.dryRun ? "The facts have changed" : "Not applied, because the facts changed";
  return { title, detail: `${sentence(change)}.`, tone: "amber", glyph: "alert" };
}

function actionOf(report: Report): OperatorAction | "instance" {
  const { kind, delivery, checks, effects } = report;
  if (kind !== undefined) return asksOnly(report) ? "ask-now" : "instance";
  if (delivery) return delivery.kind === "put-back" ? "put-back" : "resend";
  // The answer about an expired key comes with a call.
  if (effects.length === 0 && checks.some((one) => checkCodeOf(one) === "answer")) return "answer";
  return runsCompensation(report) ? "undo-step" : "replay";
}

function detailOf(report: Report, action: ReturnType<typeof actionOf>): string {
  const { dryRun, outcome, delivery, effects, publications } = report;
  const called = `${effects.map(({ src }) => src).join(", ") || "The service"} ${dryRun ? "would be" : "is being"} called`;
  const isEnded = report.checks.some((one) =>
    ["running_call", "cancellation"].includes(checkCodeOf(one) ?? ""),
  );
  if (outcome === "retrying" && effects.length === 0 && isEnded)
    return "The step ends without being sent again, and the saga compensates.";
  if (outcome === "retrying")
    return action === "undo-step"
      ? `${called} to undo the step. The step itself is not retried.`
      : `${called}. The next step depends on its result.`;
  if (outcome === "requested")
    return `${publications[0]?.type} ${dryRun ? "would be" : "was"} published to undo the step. If it has a success reply, the dead letter stays open until that arrives.`;
  if (outcome !== "processed") return `Its dead letter ${dryRun ? "would be" : "is"} open.`;
  if (action === "instance") return describeTransition(report);
  if (action === "ask-now") return "The call stays pending unless the provider has finished it.";
  if (action === "answer") return "No service is called.";
  if (action === "put-back") return `The message is in ${delivery?.destination} again.`;
  if (!dryRun)
    return delivery
      ? `The broker confirmed the message for ${delivery.destination}. If it fails again, it is imported again.`
      : "The dead letter is resolved.";
  if (delivery) return "The dry run cannot predict what the other service’s handler will do.";
  return report.machineId === undefined
    ? "It can be delivered. The dry run does not predict what its consumer will do."
    : "Checked against the current chart and snapshot. Services were not called.";
}

function describeTransition({ kind, checks, before, after, effects, timers }: Report): string {
  // A call or timer that is run again moves its instance in a later transition, which the report does not have.
  if (kind === "record") return "The ledger shows the step as undone by hand.";
  if (after === undefined)
    return effects.length + timers.length > 0 ? "" : "The instance stays as it is.";
  const from = before ? statesText(before.states) : "nowhere";
  const to = statesText(after.states);
  if (kind === "cancel") return `It ends in ${from}, without compensation.`;
  if (after.status === "cancelled") return `From ${from} to ${to}, and ends as cancelled.`;
  if (
    kind === "compensate" &&
    from === to &&
    checks.some((check) => checkCodeOf(check) === "pivot")
  )
    return `It stays in ${to}, and compensates only if that step has no effect.`;
  if (kind === "compensate" && checks.some((check) => checkCodeOf(check) === "running_call"))
    return `It stays in ${to} until its calls have settled, then compensates.`;
  const end = after.status === "done" ? ", and is done" : "";
  return from === to ? `It stays in ${to}${end}.` : `From ${from} to ${to}${end}.`;
}

/** Quotes labels of several words, which would otherwise read as part of the sentence. */
function statesText(states: readonly string[]): string {
  return states.map((state) => (state.includes(" ") ? `“${state}”` : state)).join(", ");
}
