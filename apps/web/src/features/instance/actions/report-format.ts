import { type CheckLine, checkLines } from "@/lib/check-lines.ts";
import { eventWords } from "@/lib/event-words.ts";
import { formatDuration } from "@/lib/format-duration.ts";
import { formatPlural } from "@/lib/format-number.ts";
import { sentence } from "@/lib/sentence.ts";
import type { RouterOutputs } from "@/trpc/react.tsx";
import type { Verdict } from "@/ui/verdict-banner.tsx";

/** An action's operator command, with its status and report. */
export type ActionAnswer = RouterOutputs["operations"]["command"];
/** The worker's report of a dry or real run. */
export type ActionReport = NonNullable<ActionAnswer["report"]>;

/** Summarize a report as a title, detail and tone for the banner. */
export function verdictOf(report: ActionReport): Verdict {
  const { dryRun, outcome } = report;
  const say = (dry: string, real: string) => (dryRun ? dry : real);
  const unchanged = say("Nothing would be changed.", "Nothing was changed.");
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
        detail: `${calls(report)} ${say("would be called; the next step depends on its result.", "is being called; the outcome appears here.")}`,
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
        detail:
          describeError(report) ??
          say("A dead letter would be created.", "A dead letter was created."),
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
    case "refused":
      return {
        title: say("Would be refused", "Refused"),
        detail: sentence(report.refusals.join("; ")) || unchanged,
        tone: "red",
        glyph: "st-unreachable",
      };
  }
}

function describeTransition({ kind, checks, before, after }: ActionReport): string {
  if (after === undefined) return "The instance stays as it is.";
  const from = before?.states.join(", ") ?? "nowhere";
  const to = after.states.join(", ");
  if (kind === "cancel") return `It ends in ${from}, without compensation.`;
  if (after.status === "cancelled") return `From ${from} to ${to}, and ends as cancelled.`;
  if (kind === "compensate" && checks.some(({ name }) => name === "Running call"))
    return `It stays in ${to} until its calls have settled, then compensates.`;
  const end = after.status === "done" ? ", and is done" : "";
  return from === to ? `It stays in ${to}${end}.` : `From ${from} to ${to}${end}.`;
}

function describeError({ error }: ActionReport): string | undefined {
  return error && `${error.name}: ${error.message}`;
}

function calls({ effects }: ActionReport): string {
  return effects.map(({ src }) => src).join(", ") || "The service";
}

/** One line of a report's details, such as "Would call" and the service names. */
export interface FactLine {
  readonly name: string;
  readonly value: string;
  /** Whether the value consists of identifiers, which use the monospace font. */
  readonly mono: boolean;
}

/**
 * Lists what the action does besides its transition, such as calls and timers. Empty categories are omitted, except
 * publications.
 */
export function factLines(report: ActionReport): readonly FactLine[] {
  const { dryRun, effects, publications, timers, ended, kept, moved, resolves } = report;
  const would = (verb: string, real: string) => (dryRun ? `Would ${verb}` : real);
  const list = (name: string, values: readonly string[], mono = true): FactLine[] =>
    values.length === 0 ? [] : [{ name, value: [...new Set(values)].join(", "), mono }];
  const happens = report.outcome !== "refused" && report.outcome !== "failed";
  const versions = report.versions;
  return [
    ...list("Rewinds to", report.fromRevision ? [`step ${report.fromRevision}`] : [], false),
    ...list(
      "Version",
      versions
        ? [versions.from === versions.to ? versions.to : `${versions.from} to ${versions.to}`]
        : [],
    ),
    ...list(
      would("move", "Moved"),
      moved.map(({ from, to }) => `${from} to ${to}`),
    ),
    ...list(
      would("call", "Calls"),
      effects.map(({ src }) => src),
    ),
    ...list(would("end", "Ended"), [
      ...ended.calls.map(({ src }) => src),
      ...ended.timers.map(({ label }) => eventWords(label)),
    ]),
    ...list(would("keep", "Kept"), [
      ...kept.calls.map(({ src }) => src),
      ...kept.timers.map(({ label }) => eventWords(label)),
    ]),
    ...list(
      would("wait", "Waits"),
      timers.map(({ label, delayMs }) => timerLabel(label, delayMs)),
      false,
    ),
    ...list(
      would("resolve", "Resolved"),
      resolves.length === 0 ? [] : [formatPlural(resolves.length, "dead letter")],
      false,
    ),
    ...(happens && publications.length === 0
      ? [{ name: would("publish", "Publishes"), value: "nothing in this step", mono: false }]
      : []),
  ];
}

/** A timer's label. The duration is appended if the chart refers to the delay by name. */
function timerLabel(label: string, delayMs: number): string {
  const words = eventWords(label);
  return /^after\.\d+$/.test(label) ? words : `${words} (${formatDuration(delayMs)})`;
}

const SEVERITY = ["fine", "warning", "refusal"] as const satisfies readonly CheckLine["kind"][];

/** The report's checks by severity, refusals last. */
export function checksOf(
  report: Pick<ActionReport, "checks" | "warnings" | "refusals">,
): readonly CheckLine[] {
  return checkLines(report).toSorted(
    (one, other) => SEVERITY.indexOf(one.kind) - SEVERITY.indexOf(other.kind),
  );
}

/** Why the confirm button is disabled; undefined if it is enabled. */
export function actionDisabledReason(state: {
  readonly missing: string | undefined;
  readonly dryRun: ActionAnswer | undefined;
  /** Whether the dry run matches the form's current values. */
  readonly isFresh: boolean;
  readonly isRunning: boolean;
  readonly isInFlight: boolean;
  readonly reason: string;
}): string | undefined {
  const { missing, dryRun, isFresh, isRunning, isInFlight, reason } = state;
  if (isInFlight) return "In progress.";
  if (missing !== undefined) return missing;
  if (isRunning) return "Waiting for the dry run.";
  if (dryRun?.report === undefined || !isFresh) return "Run a dry run first.";
  const { outcome } = dryRun.report;
  if (outcome === "refused" || outcome === "failed") return "The dry run was refused.";
  return reason.trim() === "" ? "Enter a reason." : undefined;
}
