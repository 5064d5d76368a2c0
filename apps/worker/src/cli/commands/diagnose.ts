import type { Diagnosis, SubjectChoice, SubjectReport } from "@sagascope/core/internal";
import { stringifyTagged } from "@sagascope/core/internal/json-text";
import type { StatusFacts } from "@sagascope/core/internal/status";
import {
  choicesText,
  EXPIRED_STORY_TEXT,
  entryLabel,
  isSerial,
  ownActionsOf,
  shownCausesOf,
  unrecordedHint,
} from "@sagascope/core/internal/words";
import { CLIENT_OPTIONS, withClient } from "../client/with-client.ts";
import { defineCommand } from "../command.ts";
import { NotFoundError } from "../errors.ts";
import { ownerHint } from "../find-key.ts";
import { text } from "../options.ts";
import { DRY_RUN_NOTE, suggestionText } from "../request-text.ts";
import { readStepNamesOfSubject, type StepNames } from "../step-names.ts";
import { shortened, tableText, timeText } from "../table-text.ts";

export const diagnose = defineCommand({
  summary: "Show where a subject is in every machine, and the root cause if it is not moving.",
  usage: "SUBJECT [--machine ID]",
  arguments: ["SUBJECT"],
  options: {
    ...CLIENT_OPTIONS,
    machine: text("the machine that you mean, if unrelated instances have the same number"),
  },
  run: async (invocation) => {
    const { SUBJECT: given } = invocation.args;
    const { machine } = invocation.options;
    const { subject, found, namesOf } = await withClient(invocation, async (client) => {
      const first = await client.diagnoseSubject(given, machine);
      const [only = given, ...others] = first.unrecorded?.meant ?? [];
      const subject = others.length === 0 ? only : given;
      const found = subject === given ? first : await client.diagnoseSubject(subject, machine);
      return { subject, found, namesOf: await readStepNamesOfSubject(client, subject) };
    });
    if (subject !== given) invocation.output.note(`showing subject '${subject}'`);
    if (found.diagnosis === undefined) {
      const hint = await withClient(invocation, (client) => ownerHint(client, subject));
      throw new NotFoundError(missingText(subject, machine, found, hint));
    }
    if (found.choices) return invocation.output.result(found, listChoices(subject, found.choices));
    const status = statusLead(found.overall);
    const lead = `${status}${diagnosisText(found.diagnosis)}\n\n${inEffectText(found.diagnosis)}${positionsText(found, namesOf)}`;
    invocation.output.result(found, `${lead.trimEnd()}${storyText(subject, found)}`);
  },
});

function missingText(
  subject: string,
  machine: string | undefined,
  { unrecorded }: SubjectReport,
  hint: string,
): string {
  if (machine !== undefined || unrecorded === undefined)
    return `subject '${subject}' has no instance and no open dead letter${machine === undefined ? "" : ` in machine '${machine}'`}${hint}`;
  const lead = `nothing ${unrecorded.isPartial ? "that your role can see " : ""}is recorded for subject '${subject}'${hint}`;
  if (unrecorded.meant)
    return `'${subject}' matches several subjects${hint}. Did you mean '${unrecorded.meant.join("' or '")}'?`;
  return [
    lead,
    isSerial(subject) && `If the subject has a prefix, include it, as in 'order-${subject}'`,
    unrecordedHint(unrecorded),
  ]
    .filter(Boolean)
    .join(". ");
}

/** The unrelated instances that have one number. None of their repairs is offered, because the user has not said which they mean. */
function listChoices(subject: string, choices: readonly SubjectChoice[]): string {
  return [
    `${choicesText(subject, choices)} Choose one:`,
    ...choices.map(
      ({ machineId, overall, diagnosis }) =>
        `sagascope diagnose ${subject} --machine ${machineId}\n  ${statusLead(overall)}${diagnosis.summary}`,
    ),
  ].join("\n\n");
}

function statusLead(status: StatusFacts | undefined): string {
  return status ? `${status.shownStatus}: ` : "";
}

const LATE_LETTERS_MAX = 3;

/** Format a diagnosis with its lead, followed by each cause's dead letter and the commands that would help. */
export function diagnosisText(diagnosis: Diagnosis): string {
  const commands = shownCausesOf(diagnosis).flatMap(({ letterId, ...cause }) => [
    ...(letterId === undefined ? [] : [`dead letter: sagascope dlq show ${letterId}`]),
    ...ownActionsOf(cause).map(
      (action, at) => `${at === 0 ? "next" : "or"}: ${suggestionText(action)}`,
    ),
    ...(cause.lateEvents ?? [])
      .slice(0, LATE_LETTERS_MAX)
      .map((one) => `also open: sagascope dlq show ${one.letterId}`),
  ]);
  const hasActions = shownCausesOf(diagnosis).some((cause) => ownActionsOf(cause).length > 0);
  const note = hasActions ? [`note: ${DRY_RUN_NOTE}`] : [];
  return [...answerLines(diagnosis), ...commands, ...note, ...reversalLines(diagnosis)].join("\n");
}

function reversalLines({ reversal }: Diagnosis): string[] {
  if (reversal === undefined) return [];
  const command = reversal.undo ? ` For a dry run: ${suggestionText(reversal.undo)}` : "";
  return [`${reversal.hasBegun ? "" : "Nothing needs to be done. "}${reversal.text}${command}`];
}

/** The lead comes first, and is printed once. In a numbered list of causes, it stays in its place. */
function answerLines({ lead = "", summary }: Diagnosis): string[] {
  if (summary.startsWith(lead) || summary.includes(`(1) ${lead}`)) return [summary];
  return [lead, summary.replace(`. ${lead}`, ".")];
}

export function inEffectText({ inEffect = [], inEffectCount = 0 }: Diagnosis): string {
  if (inEffect.length === 0) return "";
  const table = tableText(
    ["STILL IN EFFECT", "STANDING", "KEY", "RESULT"],
    inEffect.map(({ path, standing, isConfirmed, answer, key = "-", result }) => [
      path.map(({ step, item }) => (item === undefined ? step : `${step}[${item}]`)).join(" › "),
      answer ?? (isConfirmed ? "took effect" : standing === "in-doubt" ? "unknown" : standing),
      key,
      result === undefined ? "-" : shortened(stringifyTagged(result)),
    ]),
    "",
    ["STILL IN EFFECT", "KEY"],
  );
  const more = inEffectCount - inEffect.length;
  return `${table}${more > 0 ? `\nand ${more} more; 'sagascope instances show --json' prints all` : ""}${recordText(inEffect)}\n\n`;
}

/** A sample `instances record` command for the first recordable step, preferring one whose effect is not meant to remain. */
function recordText(inEffect: Diagnosis["inEffect"]): string {
  const recordable = inEffect.filter(({ record }) => record !== undefined);
  const effect = recordable.find(({ mayRemain }) => !mayRemain) ?? recordable[0];
  if (effect?.record === undefined) return "";
  return `\nif you have undone ${entryLabel(effect)} by hand: ${suggestionText(effect.record)}`;
}

function positionsText(
  { instances }: SubjectReport,
  namesOf: (machineId: string) => StepNames,
): string {
  return tableText(
    ["MACHINE", "VERSION", "STATE", "STATUS", "LAST ACTIVITY"],
    instances.map((instance) => [
      instance.machineId,
      instance.version,
      namesOf(instance.machineId).besideStatus(instance.states),
      instance.shownStatus,
      timeText(instance.updatedAt),
    ]),
    "",
  );
}

const STORY_ROWS_MAX = 20;

/** The rest of the subject's story: who began it, its other instances, and the dead letters that the diagnosis does not name. */
function storyText(subject: string, { story, diagnosis }: SubjectReport): string {
  if (story === undefined) return "";
  const origin = story.subject === subject ? story.startedBy : story.subject;
  // The table is cut, so completed instances must not displace the others.
  const isCompleted = (one: StatusFacts) => Number(one.shownStatus === "completed");
  const others = story.instances.filter((one) => one.subject !== subject);
  if (others.length > STORY_ROWS_MAX)
    others.sort((one, other) => isCompleted(one) - isCompleted(other));
  const instances = others.map((one) => [
    one.subject,
    one.machineId,
    one.shownStatus,
    one.relation === "own" ? "origin" : one.relation,
  ]);
  const letters = story.letters
    .filter(({ id }) => !shownCausesOf(diagnosis).some(({ letterId }) => letterId === id))
    .map((one) => [one.id, one.subject, one.consumer, shortened(one.error)]);
  return [
    origin !== undefined && `started by ${origin}`,
    firstRowsText(["SUBJECT", "MACHINE", "STATUS", "RELATION"], instances),
    firstRowsText(["DEAD LETTER", "SUBJECT", "CONSUMER", "ERROR"], letters),
    story.isCut &&
      "The story is too large to read in full, so instances or dead letters may be missing.",
    story.hasExpired && EXPIRED_STORY_TEXT,
  ]
    .flatMap((part) => (part ? `\n\n${part}` : []))
    .join("");
}

function firstRowsText(heads: readonly string[], rows: readonly string[][]): string {
  const more = rows.length - STORY_ROWS_MAX;
  const table = tableText(heads, rows.slice(0, STORY_ROWS_MAX), "", ["DEAD LETTER", "SUBJECT"]);
  return more > 0 ? `${table}\nand ${more} more; --json prints all` : table;
}
