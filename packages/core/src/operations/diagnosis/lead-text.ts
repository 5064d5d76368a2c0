// The one short sentence that leads a diagnosis, and the lines that a page shows below it. Browser-safe.

import { reasonTextsOf } from "../../dead-letters/reasons.ts";
import { cutAtWord } from "../../kernel/cut-at-word.ts";
import { retriedName } from "../../kernel/display-status.ts";
import { plural } from "../../kernel/plural.ts";
import {
  awaitedServiceText,
  type DetailedWait,
  waitOutlookText,
} from "../../kernel/service-wait.ts";
import { nextAttemptText } from "./call-waits.ts";
import { comparisonSentences } from "./comparison-text.ts";
import {
  closingSentences,
  nameAt,
  namesItsMachine,
  problemSentences,
  sentencesOf,
  type Worded,
  waitSentence,
} from "./diagnosis-text.ts";
import type { ProblemOf, Situation } from "./explanation.ts";
import { endClause, outcomeText, withFailedItem } from "./failure-text.ts";
import {
  capitalised,
  doubtNote,
  mistimedClause,
  needsReport,
  outcomeClause,
  stepText,
  type Wording,
  whereText,
} from "./problem-text.ts";
import { withShortTypes } from "./short-types.ts";

const LEAD_LENGTH_MAX = 160;
const ERROR_LENGTH_MAX = 70;

/** One instance of a chain. `text` begins with its `name`. */
export interface Hop {
  readonly at: Situation;
  readonly name: string;
  readonly text: string;
}

/** A cause, laid out for a page that shows a saga's path, effects, times and repairs itself. */
export interface Outline {
  readonly lead: string;
  /** With `hops`: the sentences that continue the lead. */
  readonly detail: string;
  /** From the diagnosed instance to the one that has the problem. Empty if they are in one family. */
  readonly hops: readonly Hop[];
  /** The remaining sentences. */
  readonly notes: string;
}

export function outlineOf(found: Worded, given: Wording = {}): Outline {
  const cause = withShortTypes(found);
  const { links, at, deadEnd, isElsewhere } = cause;
  const wording = { ...given, isBrief: at.steps !== undefined && deadEnd === undefined };
  const lead = leadOf(cause, wording);
  const isCompared = cause.problem.kind === "last-seen";
  const join = (sentences: readonly string[]): string =>
    sentences
      .filter((one) => one !== "" && one !== lead && !(isCompared && lead.includes(one)))
      .join(" ");
  const waits = links.flatMap((link, index) =>
    link.kind === "awaits-event"
      ? { at: link.at, name: nameAt(cause, index), text: waitSentence(cause, link, index) }
      : [],
  );
  const [first = "", ...rest] = problemSentences(cause, wording).filter(Boolean);
  const hasChain = waits.length > 0 || isElsewhere === true;
  const addition = additionTo(lead, cause, wording, hasChain) ?? first;
  if (!hasChain) {
    const all = sentencesOf(cause, wording).map((one) => (one === first ? addition : one));
    return { lead, detail: "", hops: [], notes: join(all) };
  }
  const name = nameAt(cause, links.length);
  // If the lead is about a dead end, the wait has not been stated yet.
  const own = deadEnd ? [first, ...rest].join(" ") : "";
  const text = own.startsWith(`${name} `) ? own : `${name} ${standingText(cause)}. ${own}`.trim();
  const stranded = deadEnd ? sentencesOf(deadEnd, wording) : [];
  const notes = join([...stranded, ...closingSentences(cause, wording)]);
  const detail = deadEnd ? "" : join([addition, ...rest]);
  return { lead, detail, hops: [...waits, { at, name, text }], notes };
}

/** What a problem's first sentence adds to a lead that has stated its failure or ending in full; otherwise undefined. */
function additionTo(
  lead: string,
  cause: Worded,
  wording: Wording,
  hasChain: boolean,
): string | undefined {
  const { at, problem } = cause;
  const { error, thrownAt, progress } = problem;
  if (problem.kind === "ended") return lead === `${outcomeText(at)}.` ? "" : undefined;
  const [only, ...more] = problem.kind === "retries" ? problem.retries : [];
  const wait = more.length === 0 && only?.items === undefined && only?.waitingFor;
  if (wait && lead.includes(shortServiceText(wait))) {
    const reason = wait.reason?.trim().replace(/\.$/, "") ?? "";
    const rest = lead.includes(reason) ? "" : ` Reason: ${reason}.`;
    return `${capitalised(waitOutlookText(wait, wording.when))}.${rest}`;
  }
  if (!error || !lead.includes(error.replace(/\.$/, "")) || thrownAt || progress || at.round)
    return undefined;
  switch (problem.kind) {
    case "stopped": {
      if (at.ending || (problem.letterId === undefined && !wording.isBrief)) return undefined;
      const note = doubtNote(problem, wording).replace(/^\. /, "");
      return note && `${note}.`;
    }
    case "dead-letter": {
      const hasAdvice =
        problem.isInDoubt || problem.reason === "foreign_subject" || problem.source === "state";
      return hasAdvice || problem.isUncompensated ? undefined : "";
    }
    case "retries": {
      const [retry, ...others] = problem.retries;
      if (!hasChain || !retry || others.length > 0 || retry.items !== undefined) return undefined;
      return `${nextAttemptText(retry, wording.when).replace(/^a/, "A")}.`;
    }
    default:
      return undefined;
  }
}

/** The answer in one short sentence: `Paused at charge: bank answered 503 (2 attempts).` */
export function leadOf(found: Worded, wording: Wording = {}): string {
  const cause = withShortTypes(found);
  if (cause.deadEnd) return leadOf(cause.deadEnd, wording);
  const name = nameAt(cause, cause.links.length);
  const sentenceWith = (length: number): string =>
    firstSentence(withShortErrors(cause, length), name, { ...wording, isBrief: true });
  const sentences = [ERROR_LENGTH_MAX, ERROR_LENGTH_MAX / 2].map(sentenceWith);
  // Long ids and queue names must not push the culprit out of the lead.
  const { problem, at } = cause;
  const isStalled =
    problem.kind === "last-seen" && comparisonSentences(at.subject, problem).isStalled;
  return (
    sentences.find(({ length }) => length > 0 && (length <= LEAD_LENGTH_MAX || isStalled)) ??
    `${name} ${standingText(cause)}.`
  );
}

function standingText({ at, status, isAside, problem }: Worded): string {
  if (problem.kind === "last-seen") return `has sent ${problem.event}`;
  if (problem.letterId && (isAside || !at.isStarted)) return "has an open dead letter";
  if (at.ending)
    return endClause(
      at,
      { ...at.ending, error: undefined, round: undefined, reason: undefined },
      true,
    );
  if (!at.isStarted) return "has not started";
  return `${status === "blocked" ? "has stopped" : "is"} ${whereText(at)}`;
}

function firstSentence(cause: Worded, name: string, wording: Wording): string {
  const { at, problem, links, isElsewhere } = cause;
  // Several machines can have the subject, so only the one that it names goes without saying.
  const isOwnSaga = links.length === 0 && !isElsewhere && at.steps && namesItsMachine(at);
  switch (problem.kind) {
    case "stopped": {
      const {
        isPaused,
        isCompensation = false,
        step,
        call,
        attempts,
        hold,
        afterSuccess,
      } = problem;
      const verb = isPaused ? ["Paused", "is paused"] : ["Stopped", "has stopped"];
      const work = step === undefined ? call?.src : stepText(problem);
      const place = work ? `at ${retriedName({ step: work, isCompensation })}` : whereText(at);
      const head = `${isOwnSaga ? verb[0] : `${name} ${verb[1]}`} ${place}`;
      if (hold) return `${head}, which was not started.`;
      if (afterSuccess) return `${head}, which succeeded, but the ${afterSuccess} after it failed.`;
      return failure(head, problem.error, attempts);
    }
    case "retries": {
      const [retry] = problem.retries;
      if (retry === undefined || cause.status !== "retrying") return "";
      if (retry.waitingFor) {
        const { kind } = retry.waitingFor;
        const service = shortServiceText(retry.waitingFor);
        const waiting = `${isOwnSaga ? "Waiting" : `${name} is waiting`} for ${service}`;
        return failure(waiting, kind === "outage" ? problem.error : undefined);
      }
      const head = `${isOwnSaga ? "Retrying" : `${name} is retrying`} ${retriedName(retry)}`;
      return failure(head, problem.error);
    }
    case "dead-letter":
      if (problem.isUncompensated || mistimedClause(problem)) break;
      return letterSentence(cause, name, problem);
    case "ended": {
      const isOwnEnd =
        links.length === 0 && !isElsewhere && at.ending?.kind !== "dead-letter-state";
      const outcome = isOwnEnd && namesItsMachine(at) ? outcomeText(at) : undefined;
      if (outcome === undefined) break;
      return `${outcome}.`;
    }
    case "unknown-outcome":
      return problem.step === undefined || needsReport(problem)
        ? `${name} needs an operator to check ${problem.step ? stepText(problem) : problem.src}.`
        : `${capitalised(outcomeClause(problem, problem.error))}.`;
    case "held":
      return `${name} is held ${whereText(at)}, because its worker lacks the code of its version.`;
    case "stuck":
      return `${name} is stuck ${whereText(at)}.`;
    case "unexplained":
      return `${name} is ${whereText(at)}, and the cause is unknown.`;
    case "child-missing":
      return `${name} waits for its child saga ${problem.child.machineId}, which no longer exists.`;
    case "awaits-event":
      if (problem.producer !== "missed") break;
      return `${name} still needs ${problem.clientEvent ?? problem.event}, which was recorded but caused no transition.`;
    case "last-seen": {
      const { usually } = problem;
      const { sentences, isStalled } = comparisonSentences(at.subject, problem);
      if (usually === undefined) break;
      if (cause.silent && !isStalled) break;
      const [fact = "", detail] = sentences;
      const whole = `${fact} ${detail ?? ""}`.trim();
      return whole.length <= LEAD_LENGTH_MAX ? whole : fact;
    }
  }
  return problemSentences(cause, wording).find(Boolean) ?? "";
}

function shortServiceText(wait: DetailedWait): string {
  return awaitedServiceText({ ...wait, reason: shorten(wait.reason, ERROR_LENGTH_MAX) ?? "" });
}

function letterSentence(cause: Worded, name: string, problem: ProblemOf<"dead-letter">): string {
  const { source, reason = "", error, attempts } = problem;
  const work = problem.work || "a message";
  if (source === "external") return problemSentences(cause, {}).join(" ");
  if (reason === "no_instance") return `${work} reached ${name}, which has not started.`;
  const { isFailure, label } = reasonTextsOf(reason);
  const isPast = problem.standing.kind === "past";
  if (reason === "dead_letter_state" && !isPast)
    return failure(`${name} entered a dead-letter state`, error);
  if (problem.isInDoubt)
    return failure(
      `${name} has an open dead letter for ${work}, which may have taken effect`,
      error,
    );
  if (!isFailure || isPast || source === "effect")
    return failure(`${name} has an open dead letter for ${work}`, isFailure ? error : label);
  return failure(`${name} could not process ${work}`, error, attempts);
}

function failure(head: string, error: string | undefined, attempts = 1): string {
  const count = attempts > 1 ? ` (${plural(attempts, "attempt")})` : "";
  const text = `${head}${error ? `: ${error}` : ""}${count}`;
  return text.endsWith("…") ? text : `${text}.`;
}

function withShortErrors(cause: Worded, length: number): Worded {
  const { at, problem } = cause;
  const ending = at.ending && withFailedItem(at.ending);
  return {
    ...cause,
    problem: { ...problem, error: shorten(problem.error, length) },
    at: {
      ...at,
      ending: ending && {
        ...ending,
        failedItem: undefined,
        error: shorten(ending.error, length),
        reason: shorten(ending.reason, length),
      },
    },
  };
}

/** As much of an error's first line as fits, cut after a word. An ellipsis marks every cut. */
function shorten(error: string | undefined, length: number): string | undefined {
  if (error === undefined) return undefined;
  const [first = "", ...rest] = error.trim().split(/\r?\n/);
  if (first.length <= length) return first.replace(/\.$/, "") + (rest.length > 0 ? "…" : "");
  return cutAtWord(first, length);
}
