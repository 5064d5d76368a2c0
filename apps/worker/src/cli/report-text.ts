import type { InstanceReport, ReplayReport } from "@sagascope/core";
import { stringifyTagged } from "@sagascope/core/internal/json-text";
import { type CheckCode, checkCodeOf, isLookupOutcome } from "@sagascope/core/internal/reasons";
import { groupLabel, refusalCondition } from "@sagascope/core/internal/sagas";
import { actionName, outcomeWords } from "@sagascope/core/internal/words";
import { STORED_NAMES, type StepNames } from "./step-names.ts";
import { fieldsText, shortened } from "./table-text.ts";

type Field = readonly [name: string, value: string];

/** Format the report of a replay or its dry run. */
export function reportText(kind: string, report: ReplayReport, names = STORED_NAMES): string {
  const isCompensation = report.checks.some((check) => checkCodeOf(check) === "compensation");
  const replay = report.delivery ? "resend" : isCompensation ? "undo-step" : kind;
  const outcome = outcomeText(report.outcome, kind === "replay" ? replay : kind, report.dryRun);
  return fieldsText([...commonFields(kind, report, outcome, names), ...deliveryFields(report)]);
}

/** An outcome's stored name, which scripts may match, unless that name would mislead. */
export function outcomeName(outcome: string, action: string, isDryRun: boolean): string {
  const { text, isSpecific } = outcomeWords(outcome, action, isDryRun);
  const isPlain =
    outcome === "processed" ? action !== "resend" && action !== "put-back" : action === "retry";
  return isSpecific && !isPlain ? text : outcome;
}

function outcomeText(outcome: string, action: string, isDryRun: boolean): string {
  const { text, explanation = text } = outcomeWords(outcome, action, isDryRun);
  if (isLookupOutcome(outcome) || outcome === "requested") return explanation;
  if (outcome === "refused") return outcome;
  return outcome === "pending" ? `pending: ${explanation}` : outcomeName(outcome, action, isDryRun);
}

/** A note that the action `cancel` does not compensate, with the command that does; nothing for other actions. */
export function terminationFields(kind: unknown, instead: string): readonly Field[] {
  if (kind !== "cancel") return [];
  return [
    ["note", `this terminates without compensation; to compensate, use 'sagascope ${instead}'`],
  ];
}

function deliveryFields({ delivery, dryRun, outcome, letterId }: ReplayReport): readonly Field[] {
  if (delivery === undefined) return [];
  const note =
    dryRun || outcome !== "processed"
      ? "what the other service's handler does with it cannot be predicted"
      : `the broker confirmed it; 'sagascope dlq show ${letterId}' shows whether it fails again`;
  const { kind, destination, consumers, bytes, sha256, removedHeaders, message } = delivery;
  return [
    ["destination", destination],
    ["consumers", String(consumers ?? "not reported by the broker")],
    ["body", `${bytes} bytes, SHA-256 ${sha256}`],
    ["headers removed", removedHeaders.join(", ") || "none"],
    ...(message === undefined ? [] : [["message (masked)", stringifyTagged(message)] as const]),
    ...(kind === "replay" ? [["note", note] as const] : []),
  ];
}

/** Format the report of an instance action or its dry run. */
export function instanceReportText(report: InstanceReport, names: StepNames): string {
  const { fromRevision, versions, moved, ended, kept, resolves, timers, contextChanges } = report;
  return fieldsText([
    ...commonFields(
      actionName(report.kind),
      report,
      outcomeText(report.outcome, report.kind, report.dryRun),
      names,
    ),
    ...(fromRevision === undefined ? [] : [["back to", `revision ${fromRevision}`] as const]),
    ...(versions === undefined ? [] : [["version", `${versions.from} → ${versions.to}`] as const]),
    ...moved
      .filter(({ from, to }) => from !== to)
      .map(({ from, to }) => ["moves", `${from} → ${to}`] as const),
    ...timers.map(
      ({ label, delayMs }) => ["sets timer", `${names.event(label)} in ${delayMs} ms`] as const,
    ),
    ...ended.calls.map(({ ref }) => ["ends call", names.call(ref)] as const),
    ...ended.timers.map(({ label }) => ["ends timer", names.event(label)] as const),
    ...kept.calls.map(({ ref }) => ["keeps call", names.call(ref)] as const),
    ...kept.timers.map(({ label }) => ["keeps timer", names.event(label)] as const),
    ...contextChanges
      .filter(({ path }) => !names.isGeneratedField(path))
      .map((change) => ["context", changeText(change)] as const),
    ...resolves.map((id) => ["resolves", `dead letter ${id}`] as const),
    ...terminationFields(report.kind, "instances compensate"),
  ]);
}

function changeText({ path, before, after }: InstanceReport["contextChanges"][number]): string {
  return `${path}: ${valueText(before)} → ${valueText(after)}`;
}

function valueText(value: unknown): string {
  return value === undefined ? "-" : shortened(stringifyTagged(value));
}

/**
 * Checks that are printed even if they passed, because they describe calls that the rest of the report does not show.
 */
const FOLLOW_UP_CHECKS: readonly CheckCode[] = [
  "running_call",
  "original_call",
  "compensation",
  "pause",
  "retry",
  "answer",
  "key_age",
  "lookup",
];

function commonFields(
  kind: string,
  report: ReplayReport | InstanceReport,
  outcome: string,
  names: StepNames,
): readonly Field[] {
  const { before, after } = report;
  const states = (list: readonly string[] | undefined) => (list ? names.states(list) : "-");
  const canPause = report.checks.some((check) => checkCodeOf(check) === "pause");
  const fails = canPause ? "if it fails without pausing" : "if it fails";
  return [
    [report.dryRun ? `${kind} (dry run)` : kind, outcome],
    ["subject", report.subject],
    ...(report.machineId === undefined ? [] : [["machine", report.machineId] as const]),
    ...(report.cause === undefined
      ? []
      : [["cause", `${report.cause.machineId}/${report.cause.subject}`] as const]),
    ...(after === undefined
      ? []
      : [["states", `${states(before?.states)} → ${states(after.states)}`] as const]),
    ...report.effects.map(({ src }) => ["calls", names.call(groupLabel(src))] as const),
    ...report.publications.map(({ type }) => ["publishes", type] as const),
    ...distinctBranches(report).map(
      (branch) =>
        [
          branch.when === "answers"
            ? "if it succeeds"
            : (refusalCondition(branch.transitions[0]?.guard) ?? fails),
          names.outcome(branch.states),
        ] as const,
    ),
    ...report.checks
      .filter((check) => check.ok && FOLLOW_UP_CHECKS.some((code) => code === checkCodeOf(check)))
      .filter(({ code }) => code !== "lookup" || !isLookupOutcome(report.outcome))
      .map(({ name, detail }) => [name.toLowerCase(), detail] as const),
    ...report.warnings.map((warning) => ["warning", warning] as const),
    // A refused command prints its refusals as its error.
    ...(report.outcome === "refused" ? [] : report.refusals).map(
      (refusal) => ["refused", refusal] as const,
    ),
    ...(report.error === undefined ? [] : [["error", report.error.message] as const]),
  ];
}

/** A report's branches, without those that differ only in their guards, which are not printed. */
function distinctBranches({ branches }: Pick<ReplayReport, "branches">): ReplayReport["branches"] {
  return [
    ...new Map(
      branches.map((one) => [
        `${one.when} ${one.states} ${refusalCondition(one.transitions[0]?.guard)}`,
        one,
      ]),
    ).values(),
  ];
}
