// How an instance has ended and what it has left, as sentences of a diagnosis.

import type { LedgerSummary } from "../../ledger/entries/ledger-summary.ts";
import { countOfItems } from "../../ports/item-groups.ts";
import { stepAdviceText } from "./advised-step.ts";
import type { Ending, Problem, ProblemOf, Situation } from "./explanation.ts";

import {
  because,
  capitalised,
  clauseOf,
  followedBy,
  needsReport,
  outcomeClause,
  roundNote,
  stepText,
  type Wording,
  whereText,
} from "./problem-text.ts";
import type { EndedBy } from "./subject-facts.ts";

/** How an instance ended, as a clause to follow its name: `failed at step charge (card answered 503)`. */
export function endClause(
  at: Situation,
  ending: Ending,
  isBrief = false,
  compensationError?: string,
): string {
  const { kind, failedCompensation } = ending;
  const states = at.states.join(" and ") || "its root state";
  const why = endedByText(ending);
  if (failedCompensation !== undefined) {
    const first =
      kind === "cancelled"
        ? at.isUndone
          ? "completed, was being undone"
          : `was cancelled${because(ending.reason)}`
        : endClause(at, { ...ending, failedCompensation: undefined });
    return `${first}, and the compensation of ${failedCompensation} failed${because(compensationError)}`;
  }
  switch (kind) {
    case "failed":
      return failedClause(ending);
    case "terminated":
      return `was terminated ${whereText(at)}${isBrief ? "" : ", without compensation"}`;
    case "cancelled":
      if (at.isUndone) return "completed, but was then undone";
      return `was cancelled${isBrief ? "" : " with compensation"}${because(ending.reason)}`;
    case "dead-letter-state":
      return `ended in the dead-letter state ${states}${why}`;
    case "unsuccessful":
      return `${isBrief ? "" : "did not succeed: it "}ended in the state ${states}${why}`;
    case "completed":
      return states === "completed" ? "completed" : `ended in the state ${states}${why}`;
  }
}

/** `failed at step pay › send (account closed)`. */
export function failedClause({
  failedAt,
  error,
  round,
}: Pick<Ending, "failedAt" | "error" | "round">): string {
  if (failedAt.length === 0) return "failed";
  const details = round?.isBetween
    ? because(error) + roundNote(round)
    : roundNote(round) + because(error);
  return `failed at step ${failedAt.map(stepText).join(" › ")}${details}`;
}

function endedByText({ endedBy, turnedBy, reason }: Ending): string {
  const last = endedBy === undefined ? "" : causeText(endedBy);
  const first = turnedBy === undefined ? "" : causeText(turnedBy);
  return first === ""
    ? last + because(reason)
    : `${first}${because(reason)}${last && `, and then${last}`}`;
}

function causeText({ kind, event }: EndedBy): string {
  if (event.startsWith("after.")) return " when its timer fired";
  if (kind === "effect") return event.startsWith("error.") ? " after a call failed" : "";
  if (event.startsWith("sagascope.")) return "";
  return kind === "event"
    ? ` on ${event}`
    : kind === "command"
      ? " after an operator's action"
      : "";
}

/** A machine's outcome with its business reason: `Cancelled: payment.declined (card expired)`. Undefined if no event or timer decided it. */
export function outcomeText({
  states: [state = "", ...others],
  ending,
}: Situation): string | undefined {
  const nameOf = (cause: EndedBy | undefined): string | undefined => {
    if (cause?.event.startsWith("after.")) return "its timer fired";
    const isEvent = cause?.kind === "event" || cause?.kind === "command";
    return isEvent && !cause.event.startsWith("sagascope.") ? cause.event : undefined;
  };
  const [first, then] = [ending?.turnedBy, ending?.endedBy].flatMap((one) => nameOf(one) ?? []);
  if (first === undefined || others.length > 0 || state === "completed") return undefined;
  const outcome = state.replace(/^./, (letter) => letter.toUpperCase());
  return `${outcome}: ${first}${because(ending?.reason)}${then ? `, then ${then}` : ""}`;
}

function hasFailed({ kind, failedCompensation, effects }: Ending): boolean {
  return effects !== undefined && (kind === "failed" || failedCompensation !== undefined);
}

function effectSentences(ending: Ending): readonly string[] {
  const { effects } = ending;
  return [
    effects && hasFailed(ending) ? compensationText(effects) : remainderText(effects),
    ...toleratedSentences(ending),
  ];
}

function toleratedSentences({ tolerated = [] }: Ending): readonly string[] {
  return tolerated.map(
    ({ step, failed, total }) => `Step ${step} had no result for ${countOfItems(failed, total)}.`,
  );
}

/** The problem of a saga that has ended, without its effects. How it ended is left out, unless that is the problem. */
export function briefEndedSentences(
  name: string,
  at: Situation,
  ending: Ending,
  problem: Problem,
  wording: Wording,
): readonly string[] {
  if (problem.kind === "compensation-failed")
    return [`${capitalised(compensationClause(problem))}.`, compensationNote(problem)];
  if (problem.kind === "ended" || problem.kind === "step-failed")
    return [`${name} ${endClause(at, withFailedItem(ending))}.`, ...toleratedSentences(ending)];
  const clause = clauseOf(problem, wording);
  return [
    problem.kind === "pending" ? `${name} has ended, but ${clause}.` : `${capitalised(clause)}.`,
  ];
}

/** An ending that names the first failed item of a `forEach`, in place of the summary of all. */
export function withFailedItem(ending: Ending): Ending {
  const { failedAt, failedItem } = ending;
  const last = failedAt.at(-1);
  if (failedItem === undefined || last === undefined) return ending;
  const { item, error } = failedItem;
  return { ...ending, error, failedAt: [...failedAt.slice(0, -1), { ...last, item }] };
}

export function compensationClause(problem: ProblemOf<"compensation-failed">): string {
  return `the compensation of ${stepText(problem)} failed${because(problem.error)}`;
}

/** What has happened since a compensation failed. */
function compensationNote({ confirmation, child }: ProblemOf<"compensation-failed">): string {
  if (confirmation !== undefined) return `Since then, ${confirmation}.`;
  return child === "settled" ? "Its child saga has been settled since." : "";
}

export function endingSentences(
  name: string,
  at: Situation,
  ending: Ending,
  compensationError?: string,
): readonly string[] {
  return [
    `${name} ${endClause(at, ending, false, compensationError)}.`,
    ...effectSentences(ending),
  ];
}

export function endedSentences(
  name: string,
  at: Situation,
  ending: Ending,
  problem: Problem,
): readonly string[] {
  if (problem.kind === "compensation-failed")
    return [...endingSentences(name, at, ending, problem.error), compensationAdvice(problem)];
  if (problem.kind === "ended" || problem.kind === "step-failed")
    return endingSentences(name, at, ending);
  if (problem.kind === "pending")
    return [...endingSentences(name, at, ending), `Meanwhile, ${clauseOf(problem)}.`];
  if (hasFailed(ending) || problem.kind !== "unknown-outcome")
    return [
      ...endingSentences(name, at, ending),
      `It has an open dead letter: ${clauseOf(problem)}.`,
    ];
  const ended = ending.kind === "unsuccessful" ? `ended ${whereText(at)}` : endClause(at, ending);
  // The report ends in "was not compensated: " and the step's error, which after a cancellation reads as the compensation's.
  const isPlain = problem.step && problem.error && !problem.replayError && !needsReport(problem);
  const clause =
    ending.kind === "cancelled" && isPlain
      ? followedBy(outcomeClause(problem, problem.error), stepAdviceText(problem))
      : clauseOf(problem);
  // The report of an unused step has a "but" of its own.
  const rest = problem.isUnused ? `. ${capitalised(clause)}` : `, but ${clause}`;
  return [`${name} ${ended}${rest}.`, ...effectSentences(ending)];
}

export function compensationAdvice(problem: ProblemOf<"compensation-failed">): string {
  return `${compensationNote(problem)} ${stepAdviceText(problem)}`.trim();
}

/** What a cancelled saga left in place, as sentences; empty if it left nothing. */
export function remainderText(summary: LedgerSummary | undefined): string {
  const isClean = summary === undefined || remainderSentences(summary).length === 0;
  return isClean ? "" : compensationText(summary);
}

/** What a failed saga did and did not undo, as sentences. */
export function compensationText(summary: LedgerSummary): string {
  const sentences = [
    ...listing("Compensated", summary.compensated),
    ...remainderSentences(summary),
  ];
  return sentences.join(" ") || "No step needed compensation.";
}

function remainderSentences(summary: LedgerSummary): readonly string[] {
  const { outstanding, irreversible, unknown, resolved, skipped = [], unconfirmed = [] } = summary;
  const { confirmed = [], compensatedLate = [] } = summary;
  return [
    ...listing("Not compensated", [
      ...outstanding.filter((step) => !unconfirmed.includes(step)),
      ...irreversible.map((step) => `${step} (has no compensation)`),
    ]),
    ...listing("Compensation failed, but may have taken effect", unconfirmed),
    ...listing("Compensation skipped by an operator", skipped),
    ...listing("Kept by an operator", summary.kept),
    ...listing("Undone by hand", summary.undoneByHand),
    ...listing("Compensated late", compensatedLate),
    ...listing("Took effect, and not compensated", confirmed),
    ...listing(
      "May have taken effect, and not compensated",
      unknown.filter((step) => !confirmed.includes(step) && !compensatedLate.includes(step)),
    ),
    ...listing("Not known, because a child saga was erased or is hidden", summary.missing),
    ...listing(
      "Unknown outcome resolved by an operator, without running the compensation",
      resolved,
    ),
  ];
}

function listing(label: string, steps: readonly string[] = []): readonly string[] {
  return steps.length === 0 ? [] : [`${label}: ${steps.join(", ")}.`];
}
