// The wording of a diagnosis's `text` and `summary`. Nothing reads these sentences back.

import { reasonTextsOf } from "../../dead-letters/reasons.ts";
import { retriedName } from "../../kernel/display-status.ts";
import { countOfItems, progressText } from "../../ports/item-groups.ts";
import { serviceOfGroup } from "../../sagas/saga-names.ts";
import { awaitedLimits, retryClause } from "./call-waits.ts";
import type { Ending, Explanation, Link, Problem, ProblemOf, Situation } from "./explanation.ts";
import { compensationText, remainderText } from "./failure-text.ts";
import type { StepPlace } from "./place.ts";

type Worded = Explanation & { readonly status?: string };
type ChildLink = Extract<Link, { readonly kind: "child" }>;

/** One or more causes as text. The sentences with which all of them begin or end are stated once. */
export function summaryOf(causes: readonly Worded[]): string {
  const chains = causes.map(sentencesOf);
  const [first = []] = chains;
  if (chains.length === 1) return first.join(" ");
  const shortest = Math.min(...chains.map(({ length }) => length));
  const isShared = (index: number): boolean =>
    chains.every((one) => one.at(index) === first.at(index));
  let [before, after] = [0, 0];
  while (before < shortest - 1 && isShared(before)) before += 1;
  while (before + after < shortest - 1 && isShared(-after - 1)) after += 1;
  const isCertain = causes.every(({ links, at }) => (links[0]?.at ?? at).ending !== undefined);
  return [
    ...first.slice(0, before),
    `There are ${chains.length} ${isCertain ? "open problems" : "possible causes"}.`,
    ...chains.map(
      (one, index) => `(${index + 1}) ${one.slice(before, one.length - after).join(" ")}`,
    ),
    ...first.slice(first.length - after),
  ].join(" ");
}

/** What a limited role does not see, as text to append to a summary. */
export function hiddenText(machines: readonly string[] | undefined): string {
  if (machines === undefined) return "";
  const names = machines.join(" and ");
  return ` Your role cannot see the steps of the child saga ${names}. An operator whose role includes ${names} can see and repair them.`;
}

function sentencesOf(cause: Worded): readonly string[] {
  const { links, deadEnd } = cause;
  const sentences = links.flatMap((link, index) => {
    if (link.kind === "awaits-event") return waitsFor(nameAt(cause, index), link.at, link.event);
    return links[index - 1]?.kind === "child" ? [] : parentSentences(cause, link, index);
  });
  return [
    ...(deadEnd ? sentencesOf(deadEnd) : []),
    ...sentences,
    ...problemSentences(cause),
  ].filter(Boolean);
}

function situationAt({ links, at }: Explanation, index: number): Situation {
  return links[index]?.at ?? at;
}

/** An instance's machine, with its subject unless the sentences before have named that. */
function nameAt(cause: Explanation, index: number): string {
  const { machineId, subject } = situationAt(cause, index);
  const known = cause.links.slice(0, index).findLastIndex(({ kind }) => kind === "child") + 1;
  return subject === situationAt(cause, known).subject ? machineId : `${machineId} (${subject})`;
}

/** The line of descendants that starts at a link, with the subject of the last: `shipment › customs (subject)`. */
function descendantsText(cause: Explanation, from: number): string {
  const end = cause.links.findIndex(({ kind }, index) => index > from && kind !== "child");
  const last = end < 0 ? cause.links.length : end;
  const line = Array.from({ length: last - from }, (_, index) =>
    situationAt(cause, from + index + 1),
  );
  return `${line.map(({ machineId }) => machineId).join(" › ")} (${line.at(-1)?.subject})`;
}

/** Whether the problem is left over in a descendant that has ended, and so fits in one sentence with its path. */
function isLeftInChild({ links, at }: Explanation): boolean {
  return links.at(-1)?.kind === "child" && at.ending !== undefined;
}

function parentSentences(cause: Worded, link: ChildLink, index: number): readonly string[] {
  const { at, progress } = link;
  const name = nameAt(cause, index);
  const child = `its child saga ${descendantsText(cause, index)}`;
  if (at.ending !== undefined)
    return [
      ...endingSentences(name, at, at.ending),
      isLeftInChild(cause) ? "" : `It depends on ${child}.`,
    ];
  if (isLeftInChild(cause)) return [`${name} is ${whereText(at)}.`];
  const lead = leadOf(name, at, cause.isAside ? undefined : cause.status, cause.links[index - 1]);
  const items = progress === undefined ? "" : `${progressText(progress)}, and `;
  return [`${lead}: ${items}it waits for ${child}.`, cancellationNote(at)];
}

function problemSentences(cause: Worded): readonly string[] {
  const { links, at, problem, isAside } = cause;
  const name = nameAt(cause, links.length);
  const last = links.at(-1);
  if (isLeftInChild(cause)) return leftInChild(cause);
  if (isAside) return [`${name} has an open dead letter: ${clauseOf(problem)}.`];
  switch (problem.kind) {
    case "dead-end":
      return [
        `${name} can no longer publish it: it ${at.ending ? endClause(at, at.ending, true) : `is ${whereText(at)}`}.`,
      ];
    case "stuck":
      return [
        `${name} is stuck ${whereText(at)}: it has no call or timer, and its chart takes no event there. Rewind, migrate or terminate it.`,
      ];
    case "unexplained":
      return [
        `${name} is ${whereText(at)}, and the cause is unknown: it has no call or timer, and no event that it waits for can still arrive.`,
      ];
    case "awaits-event":
      return [waitsFor(name, at, awaitedText(at, problem)), producerSentence(problem)];
    case "awaits-timer":
      return [`${name} is waiting ${timerText(at, problem)}.`];
  }
  if (at.ending !== undefined && problem.kind !== "dead-letter")
    return endedSentences(name, at, at.ending, problem);
  const isProducer = last?.kind === "awaits-event";
  const lead =
    problem.kind === "retries" && !isProducer
      ? `${name} is ${cause.status}`
      : leadOf(name, at, cause.status, last);
  const items =
    problem.progress && problem.kind !== "items" ? `${progressText(problem.progress)}, and ` : "";
  return [`${lead}: ${items}${clauseOf(problem)}.`, cancellationNote(at)];
}

function leadOf(
  name: string,
  at: Situation,
  status: string | undefined,
  from: Link | undefined,
): string {
  const isBlocked = status === "blocked";
  if (from?.kind === "awaits-event")
    return `${name} ${isBlocked ? "cannot publish it" : "has not published it yet"}`;
  return at.isStarted
    ? `${name} ${isBlocked ? "has stopped" : "is"} ${whereText(at)}`
    : `${name} has not started`;
}

/** `at step pay` for a saga, and `in paying` for any other machine. A chart without states has only its root. */
function whereText({ states, steps = [], isCompensating }: Situation): string {
  if (steps.length === 0) return `in ${states.join(" and ") || "its root state"}`;
  const noun = steps.length > 1 ? "steps" : "step";
  return `at ${isCompensating ? "the compensation of" : noun} ${steps.join(" and ")}`;
}

function stepText({ step, item }: StepPlace): string {
  return item === undefined ? `${step}` : `${step}[${item}]`;
}

function waitsFor(name: string, { isStarted }: Situation, event: string): string {
  return `${name} ${isStarted ? "is" : "has not started: it is"} waiting for ${event}.`;
}

/** The events that an instance waits for, by their declared names instead of generated types. */
function awaitedText(at: Situation, { event, clientEvent }: ProblemOf<"awaits-event">): string {
  return clientEvent === undefined ? event : (at.awaitedEvents ?? [clientEvent]).join(" or ");
}

function timerText(
  at: Situation,
  { step, timer, events, deadline }: ProblemOf<"awaits-timer">,
): string {
  if (step === undefined) return `for its timer ${timer}`;
  return `${whereText(at)}${events.length > 0 ? ` for ${events.join(" or ")}` : ""}${deadline ? `, until ${deadline}` : ""}`;
}

function producerSentence({ producer, services, clientEvent }: ProblemOf<"awaits-event">): string {
  if (producer === "unrouted") return "No route delivers it, so only an operator can send it.";
  if (producer === "missed")
    return "That event was recorded but caused no transition: it may have arrived too early, failed a guard, or been resolved without a replay.";
  if (clientEvent !== undefined && producer !== "external")
    return "A client or an operator must send it.";
  const from = {
    external: `It comes from the external service ${services.join(" or ")}`,
    hidden: "No machine that your role can see publishes it",
    none: "No machine publishes it",
  }[producer];
  return `${from}, so the reason it has not arrived is unknown.`;
}

function cancellationNote({ cancellation }: Situation): string {
  if (cancellation === undefined) return "";
  if (cancellation === "compensating") return "It is compensating because it was cancelled.";
  if (cancellation === "pivot")
    return "Its cancellation was requested, and applies only if the pivot has no effect.";
  const settled = cancellation === "request" ? "the request has" : "its calls have";
  return `Its cancellation was requested: compensation starts once ${settled} settled.`;
}

function because(error: string | undefined): string {
  return error ? ` (${error})` : "";
}

/** How an instance ended, as a clause to follow its name: `failed at step charge (card answered 503)`. */
function endClause(
  at: Situation,
  ending: Ending,
  isBrief = false,
  compensationError?: string,
): string {
  const { kind, failedAt, error, failedCompensation } = ending;
  const states = at.states.join(" and ") || "its root state";
  if (failedCompensation !== undefined) {
    const first =
      kind === "cancelled"
        ? "was cancelled"
        : endClause(at, { ...ending, failedCompensation: undefined });
    return `${first}, and the compensation of ${failedCompensation} failed${because(compensationError)}`;
  }
  switch (kind) {
    case "failed":
      return failedAt.length === 0
        ? "failed"
        : `failed at step ${failedAt.map(stepText).join(" › ")}${because(error)}`;
    case "terminated":
      return `was terminated ${whereText(at)}${isBrief ? "" : ", without compensation"}`;
    case "cancelled":
      return isBrief ? "was cancelled" : "was cancelled with compensation";
    case "dead-letter-state":
      return `ended in the dead-letter state ${states}`;
    case "unsuccessful":
      return `${isBrief ? "" : "did not succeed: it "}ended in the state ${states}`;
    case "completed":
      return states === "completed" ? "completed" : `ended in the state ${states}`;
  }
}

function hasFailed({ kind, failedCompensation, effects }: Ending): boolean {
  return effects !== undefined && (kind === "failed" || failedCompensation !== undefined);
}

function effectSentences(ending: Ending): readonly string[] {
  const { effects, tolerated = [] } = ending;
  return [
    effects && hasFailed(ending) ? compensationText(effects) : remainderText(effects),
    ...tolerated.map(
      ({ step, failed, total }) => `Step ${step} had no result for ${countOfItems(failed, total)}.`,
    ),
  ];
}

function endingSentences(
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

function endedSentences(
  name: string,
  at: Situation,
  ending: Ending,
  problem: Problem,
): readonly string[] {
  if (problem.kind === "compensation-failed")
    return [...endingSentences(name, at, ending, problem.error), compensationAdvice(problem)];
  if (problem.kind === "ended" || problem.kind === "step-failed")
    return endingSentences(name, at, ending);
  if (hasFailed(ending) || problem.kind !== "unknown-outcome")
    return [
      ...endingSentences(name, at, ending),
      `It has an open dead letter: ${clauseOf(problem)}.`,
    ];
  const ended = ending.kind === "unsuccessful" ? `ended ${whereText(at)}` : endClause(at, ending);
  return [`${name} ${ended}, but ${clauseOf(problem)}.`, ...effectSentences(ending)];
}

function compensationAdvice(problem: ProblemOf<"compensation-failed">): string {
  const { confirmation, child, isRetryRefused } = problem;
  if (child === "hidden") return "";
  if (confirmation !== undefined) return `Since then, ${confirmation}.`;
  if (child === "failed") return "Skip the compensation.";
  if (child === "remains")
    return "Deal with what the child has left in effect, then skip the compensation and say what became of it.";
  if (isRetryRefused && child === undefined)
    return "A retry was refused too: skip the compensation and say what became of the step, or fix the cause and resume.";
  return `${child === "settled" ? "Its child saga has been settled since. " : ""}Resume it to finish compensating.`;
}

function leftInChild(cause: Explanation): readonly string[] {
  const { links, problem } = cause;
  const top = links.findLastIndex(({ kind }) => kind !== "child") + 1;
  const lead = `In its child saga ${descendantsText(cause, top)},`;
  const isStated = problem.error === situationAt(cause, top).ending?.error;
  if (problem.kind === "compensation-failed")
    return [
      `${lead} the compensation of ${stepText(problem)} failed${because(problem.error)}.`,
      compensationAdvice(problem),
    ];
  if (
    problem.kind !== "unknown-outcome" ||
    problem.step === undefined ||
    problem.replayError !== undefined ||
    problem.compensation === "confirmed"
  )
    return [`${lead} ${clauseOf(problem)}.`];
  const error = isStated ? "" : because(problem.error);
  const success = problem.isFound
    ? "took effect, as its lookup has found"
    : "succeeded after the saga had stopped waiting for it";
  const what = problem.hasSucceeded ? success : `may have taken effect${error}`;
  return [`${lead} step ${stepText(problem)} ${what}.`, `${unknownOutcomeAdvice(problem)}.`];
}

const REPLAY_ADVICE = {
  available: "A replay of the dead letter runs the compensation",
  repeats:
    "A replay of the dead letter runs the compensation again, so first check whether the step is still in effect",
  none: "Check the step in its service, then resolve the dead letter",
  owed: "The saga has yet to run the step's compensation, so settle the dead letter after that",
  sent: "Its compensation was sent, so wait for the reply. If none comes, check the step in its service",
  confirmed: "First correct that in its service, then resolve the dead letter",
} as const satisfies Record<ProblemOf<"unknown-outcome">["compensation"], string>;

function unknownOutcomeAdvice({ compensation, isDuplicate }: ProblemOf<"unknown-outcome">): string {
  const isSecond = isDuplicate && compensation !== "confirmed";
  const duplicate =
    "The step has also run under another key, so this effect would be a duplicate. ";
  return `${isSecond ? duplicate : ""}${REPLAY_ADVICE[compensation]}`;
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
function clauseOf(problem: Problem): string {
  switch (problem.kind) {
    case "stopped":
      return stoppedClause(problem) + pivotNote(problem);
    case "unknown-outcome": {
      const { src, report, replayError } = problem;
      const what =
        report ??
        `${problem.item === undefined ? callName(src, problem) : stepText(problem)} may have taken effect, and its compensation failed (${replayError})`;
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
        ? waits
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
  const waits = limits && `is waiting for ${awaitedLimits(limits)}`;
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
  return `${name} ${failed(attempts, error)}${paused}${letterId === undefined ? " and is not being retried" : ""}`;
}

function itemName(place: StepPlace): string {
  return retriedName({ step: stepText(place), isCompensation: place.isCompensation === true });
}

/** What the pivot means for a step that has stopped, as text to append to its clause. */
function pivotNote({ pivot, isInDoubt, request }: ProblemOf<"stopped">): string {
  if (pivot === undefined) return "";
  if (pivot === "after") return ". The saga has passed its pivot, so it cannot compensate";
  if (!isInDoubt)
    return ". This step is the pivot: resume the saga, or abandon the pivot if it had no effect";
  const confirm = request === undefined ? "skip the call" : "send its reply";
  return `. This step is the pivot, and this or an earlier attempt may have taken effect. Check its service, then resume the saga, ${confirm} if it took effect, or abandon the pivot only if no attempt did`;
}

function letterClause(problem: ProblemOf<"dead-letter">): string {
  const { source, reason = "", work, attempts, error } = problem;
  if (!reasonTextsOf(reason).isFailure) return error ?? reasonTextsOf(reason).label;
  if (reason === "foreign_subject")
    return `${work || "an event"} was not processed (${error}). Send the event to that share before you resolve this; if it came through Kafka, check its key and its producer's partitioner`;
  if (source !== "state")
    return `${source === "effect" ? callName(work, problem) : `processing ${work || "a message"}`} ${failed(attempts, error)}`;
  if (reason === "max_attempts") return `its timer ${work} ${failed(attempts, error)}`;
  const futile = problem.isRetryRefused
    ? ". Its child saga cannot be restarted as it is, or has been and was refused again, so a resume may not help"
    : "";
  return `it entered a dead-letter state ${error === undefined ? `on ${work}` : `(${error})`}${futile}`;
}
