import type { ContextChange } from "@sagascope/core";
import {
  type DifferenceGroup,
  type HistoryReport,
  type LettersReport,
  NOT_COMPARED,
  NOT_EVALUATED,
  UNPREDICTABLE,
} from "@sagascope/core/internal";
import { plural } from "@sagascope/core/internal/words";
import { tableText, timeText } from "./table-text.ts";

const CAUSES_SHOWN = 20;

const HISTORY_SCOPE = [
  "Every transition ran on the new current version, whichever version recorded it; 'previous' was not used.",
  "A renamed state counts as a difference.",
  "Code inside services and side-effect actions was not run: calls were given their recorded results.",
];

/** Where `--save` stored a group. */
export interface Saved {
  readonly id: string;
  readonly instances: number;
  /** Link to the console's list of these instances; only a path if the console's URL is unknown. */
  readonly url: string;
}

export interface ShownHistory extends HistoryReport {
  readonly groups: readonly (DifferenceGroup & { readonly saved?: Saved })[];
}

export function historyText(report: ShownHistory): string {
  const { from, instances, affected, steps, groups } = report;
  const heading = `History since ${timeText(new Date(from))}`;
  if (steps.total === 0) return `${heading}: no transitions were recorded, so nothing was checked`;
  const counts = [
    `${steps.reproduced} reproduced`,
    steps.different > 0 && `${steps.different} different`,
    steps.afterDifference > 0 && `${steps.afterDifference} after a difference`,
    steps.notEvaluated > 0 && `${steps.notEvaluated} not evaluated`,
  ].filter(Boolean);
  const timers = report.timersNotCompared.map(
    ({ machineId, label }) => `    timer '${label}' of '${machineId}'`,
  );
  const isSaved = groups.every(({ saved }) => saved !== undefined);
  return paragraphs([
    [
      `${heading}: ${affected} of ${plural(instances, "instance")} would behave differently`,
      `${plural(steps.total, "transition")}: ${counts.join(", ")}`,
    ],
    ...groups.map(groupLines),
    reasonLines("Transitions not evaluated:", report.notEvaluated, NOT_EVALUATED),
    reasonLines("Transitions compared only in part:", report.notCompared, {
      ...NOT_COMPARED,
      delay_not_recorded: [NOT_COMPARED.delay_not_recorded, ...timers].join("\n"),
    }),
    isSaved
      ? HISTORY_SCOPE
      : [
          ...HISTORY_SCOPE,
          "Add --save to open the groups in the console, or to use them in a bulk action.",
        ],
  ]);
}

function groupLines(group: ShownHistory["groups"][number]): readonly string[] {
  const { machineId, version, event, title, instances, running, examples, changes, error, saved } =
    group;
  const subjects = examples.map(({ subject }) => subject).join(", ");
  const [first] = examples;
  const details = [
    `version ${version}, ${running} still running: ${subjects}${instances > examples.length ? ", …" : ""}`,
    !group.isFirst && "these instances also have an earlier, minor difference",
    group.isReplaced &&
      "that version is no longer the deployed one, so an earlier deploy may have caused this",
    (changes.length > 0 || error !== undefined) &&
      `in ${first?.subject}, revision ${first?.revision}:`,
    error !== undefined && `  ${error}`,
    ...changes.map((change) => `  ${changeText(change)}`),
    saved &&
      `saved ${saved.instances < instances ? `the first ${saved.instances} ` : ""}as ${saved.id}: ${saved.url}`,
  ];
  return [
    `${plural(instances, "instance")} of '${machineId}', on ${triggerText(event)}: ${title}`,
    ...details.filter((line) => typeof line === "string").map((line) => `  ${line}`),
  ];
}

/** Describe what triggered a step: the event's name, or "the 50 ms timer" for a label such as `after.50`. */
function triggerText(event: string): string {
  const [, delayMs] = /^after\.(\d+)$/.exec(event) ?? [];
  return delayMs === undefined ? `'${event}'` : `the ${delayMs} ms timer`;
}

function changeText({ path, before, after }: ContextChange): string {
  const shown = (value: unknown) => (value === undefined ? "(none)" : JSON.stringify(value));
  return `${path}: ${shown(before)} -> ${shown(after)}`;
}

export function lettersText(report: LettersReport): string {
  const { open, wouldSucceed, wouldFail, unpredictable, needForce, withoutEffect, causes } = report;
  if (open === 0) return "There are no open dead letters.";
  const shown = causes.slice(0, CAUSES_SHOWN);
  const table = tableText(
    ["CAUSE", "OPEN", "SUCCEED", "FAIL", "UNPREDICTABLE"],
    shown.map((cause) => [
      cause.title,
      ...[cause.open, cause.wouldSucceed, cause.wouldFail, cause.unpredictable].map(String),
    ]),
    "",
  );
  // List the errors below the table, because a truncated table cell would hide the useful part of an error.
  const failures = shown
    .flatMap((cause) => cause.failures ?? [])
    .map(({ error, letters }) => `  ${letters}: ${error === "*" ? "other errors" : error}`);
  return paragraphs([
    [
      `${wouldSucceed} of ${plural(open, "open dead letter")} would now succeed, ${wouldFail} would fail again, and ${unpredictable} cannot be predicted`,
      needForce > 0 &&
        `${needForce} of those that would succeed need a forced replay, because their chart has changed`,
      withoutEffect > 0 && `${withoutEffect} of those that would succeed take no transition`,
    ].filter((line) => typeof line === "string"),
    causes.length > shown.length
      ? [table, `and ${plural(causes.length - shown.length, "more cause")}; --json lists them`]
      : [table],
    failures.length === 0 ? [] : ["Would fail again:", ...failures],
    reasonLines("Cannot be predicted:", report.unpredictableBy, UNPREDICTABLE),
  ]);
}

function reasonLines<Reason extends string>(
  heading: string,
  counts: Readonly<Partial<Record<Reason, number>>>,
  texts: Readonly<Record<Reason, string>>,
): readonly string[] {
  const lines = Object.entries(counts).map(
    ([reason, count]) => `  ${count}: ${texts[reason as Reason]}`,
  );
  return lines.length === 0 ? [] : [heading, ...lines];
}

/**
 * Join lines into paragraphs, replacing control characters, which recorded text may contain and a terminal would
 * interpret.
 */
function paragraphs(all: readonly (readonly string[])[]): string {
  return all
    .filter((lines) => lines.length > 0)
    .map((lines) => lines.join("\n").replace(/[^\P{Cc}\n]/gu, " "))
    .join("\n\n");
}
