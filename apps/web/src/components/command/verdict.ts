import { checkCodeOf, isLookupOutcome, LOOKUP_TEXTS } from "@sagascope/core/internal/reasons";
import { SEND_STATUS_STYLES } from "@/lib/send-status-styles.ts";
import { sentence } from "@/lib/sentence.ts";
import type { Verdict } from "@/ui/verdict-banner.tsx";
import {
  asksOnly,
  type CommandAnswer,
  changeOf,
  type Report,
  runsCompensation,
} from "./report-format.ts";

/** A real run's verdict. Its report says only what the command started, so the result of that work takes precedence. */
export function withRepair(verdict: Verdict, { repair }: Pick<CommandAnswer, "repair">): Verdict {
  if (repair === undefined || (verdict.tone !== "green" && verdict.tone !== "teal")) return verdict;
  if (repair.isDeferred) {
    const detail = "Nothing is compensated until the step that has stopped is retried or settled.";
    return { title: "Cancellation recorded", detail, tone: "amber", glyph: "st-stuck" };
  }
  if (repair.status === "failed") {
    const detail = repair.error ?? sentence(repair.detail ?? "");
    return { title: "Did not succeed", detail, tone: "red", glyph: "st-failed" };
  }
  if (repair.status === "running" && verdict.tone === "green") {
    const detail = "The command was accepted. The outcome of its work appears here.";
    return { title: "In progress", detail, tone: "teal", glyph: "call" };
  }
  if (repair.status === "succeeded" && verdict.tone === "teal")
    return { title: "Done", detail: "Its work has succeeded.", tone: "green", glyph: "st-done" };
  return verdict;
}

const LOOKUP_VERDICTS = {
  found_applied: { title: "It took effect", tone: "green", glyph: "st-done" },
  found_refused: { title: "It had no effect", tone: "green", glyph: "st-done" },
  found_pending: { title: "Not settled yet", tone: "amber", glyph: "alert" },
  found_nothing: { title: "Not found", tone: "amber", glyph: "alert" },
} as const satisfies Record<keyof typeof LOOKUP_TEXTS, Omit<Verdict, "detail">>;

/** Summarizes a report by what becomes of the dead letter. */
export function letterVerdict(report: Report): Verdict {
  const { dryRun, outcome } = report;
  const pick = (dry: string, real: string) => (dryRun ? dry : real);
  if (isLookupOutcome(outcome))
    return { ...LOOKUP_VERDICTS[outcome], detail: `${sentence(LOOKUP_TEXTS[outcome])}.` };
  const isAnswer = report.checks.some((check) => checkCodeOf(check) === "answer");
  // The answer about an expired key comes with a call.
  if (outcome === "processed" && isAnswer && report.effects.length === 0)
    return {
      title: pick("Would record the answer", "Answer recorded"),
      detail: "No service is called.",
      tone: "green",
      glyph: "st-done",
    };
  if (outcome === "processed" && report.delivery) return sentVerdict(dryRun, report.delivery);
  if (runsCompensation(report) && (outcome === "retrying" || outcome === "processed"))
    return compensationVerdict(report);
  switch (outcome) {
    case "processed":
      return {
        title: pick("Would be processed", "Processed"),
        detail: pick(
          report.machineId === undefined
            ? "It can be delivered. The dry run does not predict what its consumer will do."
            : "Checked against the current chart and snapshot. Services were not called.",
          "The dead letter is resolved.",
        ),
        tone: "green",
        glyph: "st-done",
      };
    case "retrying":
      return {
        title: pick("Would be retried", "Retrying"),
        detail: pick(
          `${calledServices(report)} would be called. The next step depends on its result.`,
          `${calledServices(report)} is being called. The outcome appears here.`,
        ),
        tone: "teal",
        glyph: "call",
      };
    case "requested":
      return {
        title: pick("Would request the compensation", "Compensation requested"),
        detail: `${report.publications[0]?.type} ${pick("would be", "was")} published to undo the step. If it has a success reply, the dead letter stays open until that arrives.`,
        tone: "teal",
        glyph: "call",
      };
    case "pending":
      return {
        title: "Pending at its provider",
        detail:
          "The provider has accepted the call, and will finish it later. Its lookup is asked until it decides.",
        tone: "teal",
        glyph: "st-waiting",
      };
    case "duplicate":
      return {
        title: pick("Would change nothing", "Changed nothing"),
        detail: "This envelope was processed before.",
        tone: "plain",
        glyph: "info",
      };
    case "ignored":
      return {
        title: pick("Would be ignored", "Ignored"),
        detail: "The chart has no transition for it in this state. The dead letter stays open.",
        tone: "amber",
        glyph: "alert",
      };
    case "failed":
    case "dead_lettered":
      return {
        title: pick("Would fail again", "Failed again"),
        detail: report.error
          ? `${report.error.name}: ${report.error.message}`
          : pick("The dead letter would stay open.", "The dead letter stays open."),
        tone: "red",
        glyph: "st-failed",
      };
    case "cancelled":
      return {
        title: "Cancelled",
        detail:
          "The call was cancelled before the service responded: the instance left the state, or an operator cancelled it.",
        tone: "amber",
        glyph: "alert",
      };
    case "unknown":
      return {
        title: "Outcome unknown",
        detail: sentence(report.error?.message ?? "the message may have arrived"),
        tone: "amber",
        glyph: "alert",
      };
    case "old_key":
    case "refused":
      return (
        // A dialog's dry run names no facts, so its `target` check can fail only for another reason.
        (dryRun ? undefined : changedVerdict(report)) ?? {
          title: pick("Would be refused", "Refused"),
          detail: sentence(report.refusals.join("; ")) || "No reason was given.",
          tone: "red",
          glyph: "st-unreachable",
        }
      );
  }
}

/** The verdict for a command that named facts which have changed since; undefined for any other. */
export function changedVerdict(report: Report): Verdict | undefined {
  const change = changeOf(report);
  if (change === undefined) return undefined;
  const title = report.dryRun ? "The facts have changed" : "Not applied, because the facts changed";
  return { title, detail: `${sentence(change)}.`, tone: "amber", glyph: "alert" };
}

function compensationVerdict(report: Report): Verdict {
  if (report.outcome === "processed") {
    return {
      title: "Undone",
      detail: "The compensation succeeded. The dead letter is resolved.",
      tone: "green",
      glyph: "st-done",
    };
  }
  return {
    title: report.dryRun ? "Would undo the step" : "Undoing the step",
    detail: `${calledServices(report)} ${report.dryRun ? "would be" : "is being"} called to undo the step. The step itself is not retried.`,
    tone: "teal",
    glyph: "call",
  };
}

/**
 * The verdict for sending an imported message. It says only that the message was sent, because the broker's
 * confirmation does not mean that the other service handled it.
 */
function sentVerdict(
  dryRun: boolean,
  { kind, destination }: NonNullable<Report["delivery"]>,
): Verdict {
  const sent = { tone: "green", glyph: "st-done" } as const;
  if (kind === "put-back")
    return { ...sent, title: "Put back", detail: `The message is in ${destination} again.` };
  return dryRun
    ? {
        ...sent,
        title: "Would be sent",
        detail: "The dry run cannot predict what the other service’s handler will do.",
      }
    : {
        ...SEND_STATUS_STYLES.sent,
        title: "Sent",
        detail: `The broker confirmed the message for ${destination}. If it fails again, it is imported again.`,
      };
}

function calledServices({ effects }: Report): string {
  return effects.map(({ src }) => src).join(", ") || "The service";
}

/** Summarizes a report by what becomes of the instance. */
export function instanceVerdict(report: Report): Verdict {
  const { dryRun, outcome } = report;
  const say = (dry: string, real: string) => (dryRun ? dry : real);
  const unchanged = say("Nothing would be changed.", "Nothing was changed.");
  if (outcome === "processed" && asksOnly(report))
    return {
      title: say("Would ask the provider", "Asked the provider"),
      detail: "The call stays pending unless the provider has finished it.",
      tone: "green",
      glyph: "search",
    };
  if (report.kind === "retry" && report.outcome === "processed")
    return {
      title: say("Would retry", "Retrying"),
      detail: "The backoff ends. Whether the attempt succeeds depends on the service.",
      tone: "teal",
      glyph: "replay",
    };
  switch (outcome) {
    case "processed":
      return {
        title: say("Would succeed", "Done"),
        detail: describeTransition(report),
        tone: "green",
        glyph: "st-done",
      };
    case "retrying":
      return {
        title: say("Would retry the call", "Retrying the call"),
        detail: `${calledServices(report)} ${say("would be called; the next step depends on its result.", "is being called; the outcome appears here.")}`,
        tone: "teal",
        glyph: "call",
      };
    case "ignored":
      return {
        title: say("Would change nothing", "Changed nothing"),
        detail: "The chart has no transition for it in this state.",
        tone: "amber",
        glyph: "alert",
      };
    case "dead_lettered":
      return {
        title: say("Would fail", "Failed"),
        // The report does not say whether the dead letter is new or has reopened.
        detail:
          describeError(report) ??
          say("It would have an open dead letter.", "Its dead letter is open."),
        tone: "red",
        glyph: "st-dead",
      };
    case "cancelled":
      return {
        title: "Call cancelled",
        detail:
          "The instance left the state, or an operator cancelled the call, before the service responded.",
        tone: "amber",
        glyph: "alert",
      };
    case "failed":
      return {
        title: say("Would fail", "Failed"),
        detail: describeError(report) ?? unchanged,
        tone: "red",
        glyph: "st-failed",
      };
    default:
      return letterVerdict(report);
  }
}

function describeTransition({ kind, checks, before, after }: Report): string {
  if (after === undefined) return "The instance stays as it is.";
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

function describeError({ error }: Report): string | undefined {
  return error && `${error.name}: ${error.message}`;
}
