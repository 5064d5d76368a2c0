// A problem as a clause of a diagnosis's text.

import { adviseOn, reasonTextsOf } from "../../dead-letters/advise.ts";
import { adviseOnStep } from "../../dead-letters/advise-on-step.ts";
import { retriedName } from "../../kernel/display-status.ts";
import { progressText } from "../../ports/item-groups.ts";
import type { LastLookup } from "../../ports/last-lookup.ts";
import {
  hasUsedRounds,
  type RoundStanding,
  roundEndText,
  roundText,
} from "../../sagas/round-standing.ts";
import { serviceOfGroup } from "../../sagas/saga-names.ts";
import { stepAdviceText } from "./advised-step.ts";
import { awaitedLimits, retryClause } from "./call-waits.ts";
import type { Problem, ProblemOf, Situation } from "./explanation.ts";
import type { StepPlace } from "./place.ts";

/** How an interface presents a cause. */
export interface Wording {
  /** Without it, the text does not say how long an instance has waited. */
  readonly now?: Date | undefined;
  /** Formats a time together with its preposition. Default: `at` and ISO 8601. */
  readonly when?: ((time: Date) => string) | undefined;
  /** What a saga's pivot is called. */
  readonly pivot?: string;
  /** Leaves out a saga's advice, effects and deadlines, for a page that shows them itself. */
  readonly isBrief?: boolean;
}

/** `at step pay` for a saga, and `in paying` for any other machine. A chart without states has only its root. */
export function whereText({ states, steps = [], isCompensating }: Situation): string {
  if (steps.length === 0) return `in ${states.join(" and ") || "its root state"}`;
  const noun = steps.length > 1 ? "steps" : "step";
  return `at ${isCompensating ? "the compensation of" : noun} ${steps.join(" and ")}`;
}

/** What a step's rounds add to where a saga is: ` in round 2 of 3`, or `, after round 1 of 3 was refused (declined)`. */
export function roundNote(round: RoundStanding | undefined): string {
  if (!hasUsedRounds(round)) return "";
  return round.isBetween
    ? `, after ${roundEndText(round)}${because(round.refusal)}`
    : ` in ${roundText(round)}`;
}

/** `pay`, or `pay[2]` for an item. */
export function stepText({ step = "", item }: StepPlace): string {
  return item === undefined ? step : `${step}[${item}]`;
}

export function because(error: string | undefined): string {
  return error ? ` (${error})` : "";
}

/** A clause at the start of a sentence. A name keeps its case. */
export function capitalised(clause: string): string {
  return clause.replace(/^(?=(step|the|it) )./, (letter) => letter.toUpperCase());
}

const UNTIL_DECIDED = "the provider decides, or an operator terminates the saga";

const HOLD_TEXTS = {
  stands: "a provider has refused or compensated a step that the saga relies on",
  recorded: "a step that the saga relies on was recorded as undone by hand",
  cancelled: "a step that the saga relies on is no longer in effect",
  lifted: "an earlier step was not in effect",
} as const satisfies Record<NonNullable<ProblemOf<"stopped">["hold"]>, string>;

/** Append whole sentences to a clause. The result has no final full stop, because the caller adds one. */
export function followedBy(clause: string, sentences: string): string {
  return sentences === "" ? clause : `${clause}. ${sentences.replace(/\.$/, "")}`;
}

/** Whether more is known than that the step has or may have taken effect, which only its dead letter's report says. */
export function needsReport({
  isContradicted,
  isRefused,
  isUnused,
  compensation,
}: ProblemOf<"unknown-outcome">): boolean {
  return Boolean(isContradicted ?? isRefused ?? isUnused) || compensation === "confirmed";
}

/** What is known of a step without a result: `step pay[1] may have taken effect (hang up)`. */
export function outcomeClause(
  problem: ProblemOf<"unknown-outcome">,
  error: string | undefined,
): string {
  const { isFound, hasSucceeded, replayError } = problem;
  const success = problem.isResultLost
    ? "took effect, but its result was not stored"
    : "succeeded after the saga had stopped waiting for it";
  const known = isFound ? "took effect, as its lookup has found" : hasSucceeded && success;
  const replay = replayError === undefined ? "" : `, and its compensation failed (${replayError})`;
  if (problem.isMissed)
    return `step ${stepText(problem)} missed the event ${problem.src}${replay || ", which has not been compensated"}`;
  return `step ${stepText(problem)} ${known ?? `may have taken effect${because(error)}`}${replay}`;
}

/** What a call does, without the names that the builder generates. */
function callName(src: string, { step, isCompensation = undefined }: StepPlace): string {
  if (step === undefined) return src;
  return isCompensation ? retriedName({ step, isCompensation }) : (serviceOfGroup(src) ?? src);
}

function failed(attempts: number, error: string | undefined): string {
  return `failed${attempts > 1 ? ` ${attempts} times` : ""}${because(error)}`;
}

/** A problem of an instance's own work, as a clause: `capturePayment failed 4 times (503)`. */
export function clauseOf(problem: Problem, wording: Wording = {}): string {
  const { isBrief, when } = wording;
  switch (problem.kind) {
    case "stopped":
      return problem.hold
        ? followedBy(
            `${stepText(problem)} was not started, because ${HOLD_TEXTS[problem.hold]}`,
            stepAdviceText(problem),
          )
        : stoppedClause(problem) + doubtNote(problem, wording);
    case "unknown-outcome": {
      const { src, report, replayError } = problem;
      if (problem.isMissed && !isBrief && !needsReport(problem))
        return followedBy(outcomeClause(problem, undefined), stepAdviceText(problem));
      if (isBrief && problem.step !== undefined && !needsReport(problem))
        return followedBy(
          outcomeClause(problem, problem.error),
          adviseOnStep(problem).notes?.join(" ") ?? "",
        );
      const effect = problem.isFound
        ? "took effect, as its lookup has found"
        : "may have taken effect";
      const what =
        report ??
        `${problem.item === undefined ? callName(src, problem) : stepText(problem)} ${effect}, and its compensation failed (${replayError})`;
      return followedBy(what, stepAdviceText(problem));
    }
    case "dead-letter":
      return letterClause(problem);
    case "held":
      return `it is held because ${problem.because}`;
    case "no-worker":
      return "it has pending work, but no worker is running";
    case "call":
      return callClause(problem);
    case "pending":
      if (isBrief)
        return `the provider accepted ${callName(problem.src, problem)} and ${problem.lastLookup?.isFailing ? "its lookup cannot find out whether it has finished" : "has not finished it"}`;
      return `the provider accepted ${callName(problem.src, problem)} at ${problem.since} and has not finished it; its lookup is asked until ${problem.isFollowed ? UNTIL_DECIDED : problem.until}${lookupNote(problem)}`;
    case "items":
      return progressText(problem.progress ?? {});
    case "retries":
      return problem.retries.map((retry) => retryClause(retry, when)).join("; ");
    case "event-queued": {
      const { event = "an event", error, waitingTimer, keptUntil } = problem;
      if (keptUntil)
        return `${event} came before its instance started, and becomes a dead letter ${when?.(new Date(keptUntil)) ?? `at ${keptUntil}`} unless the instance starts first`;
      const timer = waitingTimer
        ? `; its timer ${waitingTimer} is due and waits for that event`
        : "";
      return `${error === undefined ? `${event} is queued for it` : `processing ${event} failed (${error}) and is being retried`}${timer}`;
    }
    case "awaits-child":
    case "child-missing": {
      const waits = `it waits for its child saga ${problem.child.machineId} (${problem.child.subject})`;
      return problem.kind === "awaits-child"
        ? waits + (problem.stop ? `, which is ${problem.stop}` : "")
        : `${waits}, which no longer exists. Skip the call, or terminate the instance`;
    }
    case "timer-held": {
      const behind =
        problem.queued.length > 0 ? `; queued behind it: ${problem.queued.join(", ")}` : "";
      return `its timer is due, but waits for an intake that is behind and may still deliver an event that prevents it${behind}`;
    }
    case "sleeping":
      return `it sleeps${until(problem.until, wording, "")}`;
    case "awaits-reply":
    case "command-undelivered":
    case "command-unrouted":
    case "reply-unrouted":
      return `it waits for a reply to ${problem.command} from ${problem.service}${replyNote(problem, wording)}`;
    default:
      return problem.error ?? problem.kind;
  }
}

export function until(time: string | undefined, { isBrief }: Wording, separator = ","): string {
  return time === undefined || isBrief ? "" : `${separator} until ${time}`;
}

/** What a pending call's lookup found or threw, as a predicate: `failed (access was revoked)`. */
export function lastLookupText({ found, error, misses }: LastLookup): string {
  if (found === "pending") return "found the call still pending";
  const result = found === "nothing" ? "found no such call" : `failed (${error})`;
  const count = misses?.count ?? 0;
  return count > 1 ? `${result}; ${count} lookups in a row were unsuccessful` : result;
}

function lookupNote({ lastLookup: last }: ProblemOf<"pending">): string {
  return last ? `. The last lookup, at ${last.at}, ${lastLookupText(last)}` : "";
}

function replyNote(
  problem: Extract<Problem, { readonly service: string }>,
  wording: Wording,
): string {
  switch (problem.kind) {
    case "command-undelivered":
      return `, but ${problem.consumer} could not deliver the command (${problem.error})`;
    case "command-unrouted":
      return `, but no relay, feed or route on topic ${problem.topic} delivers the command`;
    case "reply-unrouted":
      return `, but no route delivers ${problem.event} to it`;
    case "awaits-reply": {
      const { deadline, relay } = problem;
      return `${until(deadline, wording)}${relay ? `; relay ${relay} has not delivered the command yet` : ""}`;
    }
  }
}

function callClause(problem: ProblemOf<"call">): string {
  const { error, limits, isCompensation } = problem;
  const name = callName(problem.src, problem);
  const waits = problem.isUnsent
    ? "is waiting for a worker with a free slot"
    : limits && `is waiting for ${awaitedLimits(limits)}`;
  if (error === undefined)
    return `${isCompensation ? name : `the call to ${name}`} ${waits ?? "is in flight"}`;
  return `${name} failed (${error})${waits ? `, and its next attempt ${waits}` : " and is being retried"}`;
}

function stoppedClause(problem: ProblemOf<"stopped">): string {
  const { call, request, attempts, error, isPaused, letterId, thrownAt = [] } = problem;
  const paused = isPaused ? ", which paused the saga" : "";
  if (call === undefined)
    return error === undefined
      ? `it is paused, and sends ${request?.command} again only if it is resumed`
      : error + paused;
  const name = [
    problem.item === undefined ? callName(call.src, problem) : itemName(problem),
    ...thrownAt.map(stepText),
  ].join(" › ");
  if (problem.afterSuccess)
    return `${name} succeeded, but the ${problem.afterSuccess} after it failed${because(error)}`;
  return `${name} ${failed(attempts, error)}${paused}${letterId === undefined ? " and is not being retried" : ""}`;
}

function itemName(place: StepPlace): string {
  return retriedName({ step: stepText(place), isCompensation: place.isCompensation === true });
}

/** What the pivot, or an attempt in doubt, means for a step that has stopped, as text to append to its clause. */
export function doubtNote(
  problem: ProblemOf<"stopped">,
  { isBrief, pivot: name = "pivot" }: Wording,
): string {
  const { pivot, isInDoubt, afterSuccess } = problem;
  const isStepInDoubt = (isBrief || problem.step !== undefined) && isInDoubt && !afterSuccess;
  const doubt = isStepInDoubt ? ". The step may have taken effect" : "";
  if (pivot === undefined) return doubt;
  if (pivot === "after" || afterSuccess)
    return `${doubt}. The saga has passed its ${name}, so it cannot compensate`;
  const place = `. This step is the ${name}${isInDoubt ? ", and this or an earlier attempt may have taken effect" : ""}`;
  return isBrief ? place : followedBy(place, stepAdviceText(problem));
}

/** What became of an event that its instance could not take at the time. Undefined for any other dead letter. */
export function mistimedClause({
  reason = "",
  work,
  standing,
}: ProblemOf<"dead-letter">): string | undefined {
  if (!reasonTextsOf(reason).isMistimed || standing.kind === "missing") return undefined;
  return adviseOn({ reason, eventName: work || "an event" }, standing).situation;
}

function letterClause(problem: ProblemOf<"dead-letter">): string {
  const { source, reason = "", work, attempts, error } = problem;
  const mistimed = mistimedClause(problem);
  if (mistimed !== undefined) return mistimed;
  if (!reasonTextsOf(reason).isFailure) return error ?? reasonTextsOf(reason).label;
  if (reason === "foreign_subject")
    return `${work || "an event"} was not processed (${error}): ${adviseOn({ reason }).situation}`;
  const doubt = problem.isInDoubt
    ? ". It may have taken effect, so check its service before you resolve the dead letter"
    : "";
  if (source !== "state")
    return `${source === "effect" ? callName(work, problem) : `processing ${work || "a message"}`} ${failed(attempts, error)}${doubt}`;
  if (reason === "max_attempts") return `its timer ${work} ${failed(attempts, error)}`;
  const futile = problem.isRetryRefused
    ? ". Its child saga cannot be restarted as it is, or has been and was refused again, so a resume may not help"
    : "";
  return `it entered a dead-letter state ${error === undefined ? `on ${work}` : `(${error})`}${futile}`;
}
