// A problem as a clause of a diagnosis's text.

import { reasonTextsOf } from "../../dead-letters/reasons.ts";
import { retriedName } from "../../kernel/display-status.ts";
import { progressText } from "../../ports/item-groups.ts";
import { serviceOfGroup } from "../../sagas/saga-names.ts";
import { lastLookupText } from "../words.ts";
import { awaitedLimits, retryClause } from "./call-waits.ts";
import type { Problem, ProblemOf, Situation } from "./explanation.ts";
import type { StepPlace } from "./place.ts";

/** `at step pay` for a saga, and `in paying` for any other machine. A chart without states has only its root. */
export function whereText({ states, steps = [], isCompensating }: Situation): string {
  if (steps.length === 0) return `in ${states.join(" and ") || "its root state"}`;
  const noun = steps.length > 1 ? "steps" : "step";
  return `at ${isCompensating ? "the compensation of" : noun} ${steps.join(" and ")}`;
}

export function stepText({ step, item }: StepPlace): string {
  return item === undefined ? `${step}` : `${step}[${item}]`;
}

export function because(error: string | undefined): string {
  return error ? ` (${error})` : "";
}

const UNTIL_DECIDED = "the provider decides, or an operator terminates the saga";

const REPLAY_ADVICE = {
  available: "A replay of the dead letter runs the compensation",
  repeats:
    "A replay of the dead letter runs the compensation again, so first check whether the step is still in effect",
  none: "Check the step in its service, then resolve the dead letter",
  owed: "The saga has yet to run the step's compensation, so settle the dead letter after that",
  sent: "Its compensation was sent, so wait for the reply. If none comes, check the step in its service",
  confirmed: "First correct that in its service, then resolve the dead letter",
} as const satisfies Record<ProblemOf<"unknown-outcome">["compensation"], string>;

const DECISION_ADVICE: Partial<Record<keyof typeof REPLAY_ADVICE, string>> = {
  available: "Replay the dead letter to undo the step, or resolve it to keep the step",
  none: "Keep the step or undo it by hand, then resolve the dead letter",
};

const CONTRADICTION_ADVICE =
  "The saga starts no further step. Cancel it, or repeat the step by hand and answer 'kept'";

const REFUSAL_ADVICE =
  "It had no effect, so do not undo it. Check that its service has not compensated it, then answer 'no-effect'";

const HOLD_TEXTS = {
  stands:
    "a provider has refused or compensated a step that the saga relies on, so it starts no further step. Cancel the saga, or repeat that step by hand and answer 'kept' on its dead letter",
  cancelled:
    "a provider has refused or compensated a step that the saga relies on. Resume the saga: the step then ends without a call, and the cancellation goes on",
  lifted: "an earlier step was not in effect. That has been settled, so resume the saga",
} as const satisfies Record<NonNullable<ProblemOf<"stopped">["hold"]>, string>;

const FORCE_ADVICE =
  "Another attempt has succeeded since the compensation was sent, so check the step in its service. If it is in effect again, force a replay of the dead letter; otherwise answer 'undone'";

export function unknownOutcomeAdvice(problem: ProblemOf<"unknown-outcome">): string {
  const { compensation, isDuplicate, isFound, hasSucceeded } = problem;
  if (problem.isContradicted) return CONTRADICTION_ADVICE;
  if (problem.isRefused) return REFUSAL_ADVICE;
  const decision = isFound && hasSucceeded ? DECISION_ADVICE[compensation] : undefined;
  const advice = problem.needsForce ? FORCE_ADVICE : decision;
  const isSecond = isDuplicate && compensation !== "confirmed";
  const duplicate =
    "The step has also run under another key, so this effect would be a duplicate. ";
  const followed = problem.isFollowed
    ? "Its provider may still finish it, and is still asked. "
    : "";
  return `${followed}${isSecond ? duplicate : ""}${advice ?? REPLAY_ADVICE[compensation]}`;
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
export function clauseOf(problem: Problem): string {
  switch (problem.kind) {
    case "stopped":
      return problem.hold
        ? `${stepText(problem)} was not started, because ${HOLD_TEXTS[problem.hold]}`
        : stoppedClause(problem) + pivotNote(problem);
    case "unknown-outcome": {
      const { src, report, replayError } = problem;
      const effect = problem.isFound
        ? "took effect, as its lookup has found"
        : "may have taken effect";
      const what =
        report ??
        `${problem.item === undefined ? callName(src, problem) : stepText(problem)} ${effect}, and its compensation failed (${replayError})`;
      return `${what}. ${unknownOutcomeAdvice(problem)}`;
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
      return `the provider accepted ${callName(problem.src, problem)} at ${problem.since} and has not finished it; its lookup is asked until ${problem.isFollowed ? UNTIL_DECIDED : problem.until}${lookupNote(problem)}`;
    case "items":
      return progressText(problem.progress ?? {});
    case "retries":
      return problem.retries.map(retryClause).join("; ");
    case "event-queued": {
      const { event = "an event", error, waitingTimer } = problem;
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
    case "sleeping":
      return `it sleeps until ${problem.until}`;
    case "awaits-reply":
    case "command-undelivered":
    case "command-unrouted":
    case "reply-unrouted":
      return `it waits for a reply to ${problem.command} from ${problem.service}${replyNote(problem)}`;
    default:
      return problem.error ?? problem.kind;
  }
}

function lookupNote({ lastLookup: last }: ProblemOf<"pending">): string {
  return last ? `. The last lookup, at ${last.at}, ${lastLookupText(last)}` : "";
}

function replyNote(problem: Extract<Problem, { readonly service: string }>): string {
  switch (problem.kind) {
    case "command-undelivered":
      return `, but ${problem.consumer} could not deliver the command (${problem.error})`;
    case "command-unrouted":
      return `, but no relay, feed or route on topic ${problem.topic} delivers the command`;
    case "reply-unrouted":
      return `, but no route delivers ${problem.event} to it`;
    case "awaits-reply": {
      const { deadline, relay } = problem;
      return `${deadline ? `, until ${deadline}` : ""}${relay ? `; relay ${relay} has not delivered the command yet` : ""}`;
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

/** What the pivot means for a step that has stopped, as text to append to its clause. */
function pivotNote({ pivot, isInDoubt, afterSuccess, request }: ProblemOf<"stopped">): string {
  if (pivot === undefined) return "";
  if (pivot === "after" || afterSuccess)
    return ". The saga has passed its pivot, so it cannot compensate";
  if (!isInDoubt)
    return ". This step is the pivot: resume the saga, or abandon the pivot if it had no effect";
  const confirm = request === undefined ? "skip the call" : "send its reply";
  return `. This step is the pivot, and this or an earlier attempt may have taken effect. Check its service, then resume the saga, ${confirm} if it took effect, or abandon the pivot only if no attempt did`;
}

function letterClause(problem: ProblemOf<"dead-letter">): string {
  const { source, reason = "", work, attempts, error } = problem;
  if (!reasonTextsOf(reason).isFailure) return error ?? reasonTextsOf(reason).label;
  if (reason === "foreign_subject")
    return `${work || "an event"} was not processed (${error}). Its Kafka key is probably not the subject, or its producer has another partitioner than Java's. A replay forwards it to its owner, if its topic has a Kafka intake`;
  if (source !== "state")
    return `${source === "effect" ? callName(work, problem) : `processing ${work || "a message"}`} ${failed(attempts, error)}`;
  if (reason === "max_attempts") return `its timer ${work} ${failed(attempts, error)}`;
  const futile = problem.isRetryRefused
    ? ". Its child saga cannot be restarted as it is, or has been and was refused again, so a resume may not help"
    : "";
  return `it entered a dead-letter state ${error === undefined ? `on ${work}` : `(${error})`}${futile}`;
}
