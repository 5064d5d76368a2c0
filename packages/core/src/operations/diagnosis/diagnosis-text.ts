// The wording of a diagnosis, for the console and the CLI. Nothing reads these sentences back. Browser-safe.

import { UNMARKED_REFUSAL } from "../../dead-letters/reasons.ts";
import { defaultEventName } from "../../envelope/event-names.ts";
import { groupBy } from "../../kernel/group-by.ts";
import { plural } from "../../kernel/plural.ts";
import { TIME_UNITS } from "../../kernel/time-units.ts";
import { progressText } from "../../ports/item-groups.ts";
import { hasUsedRounds, nextRoundText, timerStartsRound } from "../../sagas/round-standing.ts";
import { stepAdviceText } from "./advised-step.ts";
import { retryClause, waitNote } from "./call-waits.ts";
import { comparisonSentences } from "./comparison-text.ts";
import type {
  Exits,
  Explanation,
  LateEvent,
  Link,
  ProblemOf,
  SentEvent,
  Situation,
} from "./explanation.ts";
import {
  briefEndedSentences,
  compensationAdvice,
  compensationClause,
  endClause,
  endedSentences,
  endingSentences,
  failedClause,
} from "./failure-text.ts";
import type { Position } from "./place.ts";
import {
  because,
  clauseOf,
  outcomeClause,
  roundNote,
  until,
  type Wording,
  whereText,
} from "./problem-text.ts";
import { withShortTypes } from "./short-types.ts";
import { inSequence } from "./usually-text.ts";

export type Worded = Explanation & { readonly status?: string };
type EventLink = Extract<Link, { readonly kind: "awaits-event" }>;
type ChildLink = Extract<Link, { readonly kind: "child" }>;

/** One or more causes as text. The sentences with which all of them begin or end are stated once. */
export function summaryOf(causes: readonly Worded[], wording: Wording = {}): string {
  const chains = causes.map((cause) => sentencesOf(cause, wording));
  const [first = []] = chains;
  if (chains.length === 1) return first.join(" ");
  const shortest = Math.min(...chains.map(({ length }) => length));
  const isShared = (index: number): boolean =>
    chains.every((one) => one.at(index) === first.at(index));
  let [before, after] = [0, 0];
  while (before < shortest - 1 && isShared(before)) before += 1;
  while (before + after < shortest - 1 && isShared(-after - 1)) after += 1;
  return [
    ...first.slice(0, before),
    causesText(causes),
    ...chains.map(
      (one, index) => `(${index + 1}) ${one.slice(before, one.length - after).join(" ")}`,
    ),
    ...first.slice(first.length - after),
  ].join(" ");
}

/** The sentence that introduces several causes. */
export function causesText(causes: readonly Explanation[]): string {
  const isCertain = causes.every(
    ({ links, at, problem }) =>
      (links[0]?.at ?? at).ending !== undefined ||
      (problem.kind === "dead-letter" && problem.source === "external"),
  );
  return `There are ${causes.length} ${isCertain ? "open problems" : "possible causes"}.`;
}

/** A cause for a page that shows a saga's path, effects, times and repairs itself. Any other cause is worded in full. */
export function headlineOf(cause: Worded, wording: Wording = {}): string {
  const isBrief = cause.at.steps !== undefined && cause.deadEnd === undefined;
  return sentencesOf(cause, { ...wording, isBrief }).join(" ");
}

/** What a limited role does not see of a family, and who can. */
export function hiddenText(machines: readonly string[]): string {
  const names = machines.join(" and ");
  return `Your role cannot see the steps of the child saga ${names}, which may be in effect. An operator whose role includes ${names} can see and repair them.`;
}

/** Whether a subject begins with its machine's name, as `shipment-3` does, and so needs no other name. */
export function namesItsMachine({ machineId, subject }: Position): boolean {
  return subject.startsWith(machineId) && /^[-_:]/.test(subject.slice(machineId.length));
}

/** `shipment-3`, or `shipment (3)` if the subject does not name its machine. */
export function fullNameOf(at: Position): string {
  return namesItsMachine(at) ? at.subject : `${at.machineId} (${at.subject})`;
}

/** The answer first, then each instance that waits for the one before it, and last the other ways out of that wait. */
export function sentencesOf(found: Worded, wording: Wording): readonly string[] {
  const cause = withShortTypes(found);
  const { links, deadEnd } = cause;
  // A parent that has ended is itself the answer, so its family is told from the top down.
  const families: string[][] = [[]];
  for (const [index, link] of links.entries()) {
    if (link.kind === "awaits-event") {
      families[0]?.push(waitSentence(cause, link, index));
      families.unshift([]);
    } else if (!wording.isBrief && links[index - 1]?.kind !== "child") {
      families[0]?.push(...parentSentences(cause, link, index));
      if (link.at.ending === undefined && !isLeftInChild(cause)) families.unshift([]);
    }
  }
  families[0]?.push(...problemSentences(cause, wording));
  return [
    ...(deadEnd ? sentencesOf(deadEnd, wording) : []),
    ...families.flat(),
    ...closingSentences(cause, wording),
  ].filter(Boolean);
}

export function waitSentence(cause: Explanation, link: EventLink, index: number): string {
  const sender = link.services?.join(" or ") ?? situationAt(cause, index + 1).machineId;
  const from = sender ? `${link.event} from ${sender}` : link.event;
  return `${nameAt(cause, index)} ${waitText(link.at)} for ${from}${roundNote(link.at.round)}.`;
}

/** What follows the chain. */
export function closingSentences(cause: Explanation, wording: Wording): readonly string[] {
  return [
    ...(cause.waitingCalls ?? []).map((call) => `Meanwhile, ${retryClause(call, wording.when)}.`),
    exitsSentence(cause, wording),
    ...storySentences(cause),
    ...doubtSentences(cause),
    cause.problem.kind === "last-seen" ? "" : silenceSentence(cause),
    ...(cause.otherFailures ?? []).map(
      ({ service, event, endedBy }) =>
        `${service} has an open dead letter${event && ` for ${event}`}${endedBy ? `, but ${endedBy} has followed, so check that a replay is still wanted` : ""}.`,
    ),
    ...leftSentences(cause),
    ...lateSentences(cause),
  ];
}

const LATE_EVENTS_MAX = 3;

function leftSentences({ leftWaiting = [] }: Explanation): string[] {
  const named = leftWaiting
    .slice(0, LATE_EVENTS_MAX)
    .map((at) => `${fullNameOf(at)} is still waiting ${whereText(at)}.`);
  const more = leftWaiting.length - named.length;
  return more > 0 ? [...named, `${plural(more, "further instance")} still waiting.`] : named;
}

/** One sentence for the notes of an instance, with each event and each explanation stated once. */
function noteSentence(name: string, notes: readonly LateEvent[]): string {
  const reasons = [...groupBy(notes, ({ why }) => why)].map(
    ([why, alike]) => `${[...new Set(alike.map(({ event }) => event))].join(", ")}: ${why}`,
  );
  const count = notes.length === 1 ? "an open dead letter" : `${notes.length} open dead letters`;
  return `${name} has ${count} for ${reasons.join("; and for ")}.`;
}

function lateSentences({ lateEvents = [] }: Explanation): string[] {
  const all = [...groupBy(lateEvents, fullNameOf)].map(([name, notes]) =>
    noteSentence(name, notes),
  );
  const named = all.slice(0, LATE_EVENTS_MAX);
  const spent = lateEvents.filter(({ isSpent }) => isSpent);
  const isOne = spent.length === 1;
  const which =
    spent.length < lateEvents.length
      ? `For ${[...new Set(spent.map(({ event }) => event))].join(" and ")}, a`
      : "A";
  return [
    ...named,
    all.length > named.length ? "There are further dead letters as well." : "",
    spent.length > 0
      ? `${which} replay would change nothing, so resolve ${isOne ? "it" : "them"} once nothing is left to do by hand. Resolving discards ${isOne ? "it" : "them"}.`
      : "",
  ];
}

function silenceSentence({ silent = [] }: Explanation): string {
  const sources = silent.map(({ service, event }) => `from ${service}, which receives ${event}`);
  return sources.length === 0 ? "" : `Nothing has been seen ${sources.join(", or ")}.`;
}

function doubtSentences({ doubt, at }: Explanation): string[] {
  if (doubt === undefined) return [];
  const lack = doubt.documents === "hidden" ? "access to documents" : "documents";
  return [
    `Without ${lack}, it is unknown whether ${at.subject} depends on ${at.machineId}.`,
    doubt.seen.length === 0 ? "" : `Seen: ${eventsText(doubt.seen)}.`,
  ];
}

function eventsText(sent: readonly SentEvent[]): string {
  const events = sent.map((one) => (one.isUnnamed ? { ...one, service: undefined } : one));
  const sender = events[0]?.service;
  const isShared = sender && events.length > 2 && events.every((one) => one.service === sender);
  const texts = events.map(({ event, service }) =>
    service && !isShared ? `${event} from ${service}` : event,
  );
  const all = [...new Set(texts)];
  if (all.length === 1) return all.join("");
  return `${all.slice(0, -1).join(", ")}, and ${all.at(-1)}${isShared ? `, all from ${sender}` : ""}`;
}

function lastSeenSentences({ subject }: Situation, problem: ProblemOf<"last-seen">): string[] {
  const { rivals, undocumented } = problem;
  const { sentences, isStalled } = comparisonSentences(subject, problem);
  if (isStalled) return [...sentences];
  return [
    `${rivals.length === 0 ? "Last seen" : "Seen"}: ${eventsText(inSequence([problem, ...rivals], problem))}.`,
    undocumented.length === 0
      ? ""
      : `Also seen, but listed by no observer or document: ${undocumented.join(", ")}.`,
    ...sentences,
  ];
}

/** What the rest of the story adds to an ending, and the ending of a subject whose story goes on. */
function storySentences({ at, problem, subjectEnd, continuesIn }: Explanation): string[] {
  const ended = subjectEnd ?? (problem.kind === "ended" ? at : undefined);
  const sender = ended?.ending?.failedSender;
  return [
    subjectEnd?.ending &&
      `${subjectEnd.machineId} itself ${endClause(subjectEnd, subjectEnd.ending, true)}.`,
    sender && `That event came from ${fullNameOf(sender)}, which ${failedClause(sender)}.`,
    continuesIn && `Its story has not ended: ${fullNameOf(continuesIn)} is still open.`,
  ].flatMap((sentence) => sentence || []);
}

function situationAt({ links, at }: Explanation, index: number): Situation {
  return links[index]?.at ?? at;
}

/** An instance's machine, with its subject unless that is the diagnosed one or is named as a child's. */
export function nameAt(cause: Explanation, index: number): string {
  const at = situationAt(cause, index);
  const known = cause.links.slice(0, index).findLastIndex(({ kind }) => kind === "child") + 1;
  if (at.subject === situationAt(cause, known).subject && !(cause.isElsewhere && index === 0))
    return at.machineId;
  return fullNameOf(at);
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
  const lead = leadOf(name, at, cause.isAside ? undefined : cause.status);
  const items = progress === undefined ? "" : `${progressText(progress)}, and `;
  return [`${lead}: ${items}it waits for ${child}.`, cancellationNote(at, cause.links[index - 1])];
}

export function problemSentences(cause: Worded, wording: Wording): readonly string[] {
  const { links, at, problem, isAside } = cause;
  const { isBrief } = wording;
  const name = nameAt(cause, links.length);
  const last = links.at(-1);
  const isUncompensated = problem.kind === "dead-letter" && problem.isUncompensated;
  if (isLeftInChild(cause) && !isBrief && !isUncompensated) return leftInChild(cause);
  if (problem.kind === "last-seen")
    return [silenceSentence(cause), ...lastSeenSentences(at, problem)];
  if (problem.kind === "dead-letter" && problem.source === "external")
    return [`${at.machineId} failed on ${problem.work || "a message"}${because(problem.error)}.`];
  if (isUncompensated)
    return [
      uncompensatedSentence(name, problem),
      "Undo it by hand, as by refunding a payment, then resolve its dead letter.",
      at.ending && !isBrief ? `${name} ${endClause(at, at.ending)}.` : "",
    ];
  if (isAside && !(isBrief && problem.kind !== "dead-letter"))
    return [`${name} has an open dead letter: ${clauseOf(problem, wording)}.`];
  switch (problem.kind) {
    case "dead-end":
      return [
        `${name} can no longer publish ${last?.kind === "awaits-event" ? last.event : "it"}: it ${at.ending ? endClause(at, at.ending, true) : `is ${whereText(at)}`}.`,
      ];
    case "stuck":
      return [
        `${name} is stuck ${whereText(at)}: it has no call or timer, and its chart takes no event there. Rewind, migrate or terminate it.`,
      ];
    case "unexplained":
      return [
        `${name} is ${whereText(at)}, and the cause is unknown: it has no call or timer, and no known producer is about to publish an event that it waits for.`,
      ];
    case "awaits-event":
      return [
        `${name} ${waitText(at, wording.now)} ${awaitedText(at, problem)}${roundNote(at.round)}.`,
        producerSentence(problem),
        problem.alternatives && last?.kind === "awaits-event"
          ? `It computes ${last.event}, so its chart does not show whether it needs this event or ${problem.alternatives.join(" or ")}.`
          : "",
      ];
    case "awaits-timer":
      return [
        `${name} ${waitText(at, wording.now)} ${timerText(at, problem, wording)}${roundNote(at.round)}.`,
        wording.isBrief ? "" : roundDeadline(at, problem.deadline, wording),
      ];
  }
  if (at.ending !== undefined && problem.kind !== "dead-letter")
    return isBrief
      ? briefEndedSentences(name, at, at.ending, problem, wording)
      : endedSentences(name, at, at.ending, problem);
  const lead =
    problem.kind === "retries"
      ? `${name} is ${cause.status}${hasUsedRounds(at.round) ? ` ${whereText(at)}${roundNote(at.round)}` : ""}`
      : leadOf(name, at, isAside ? undefined : cause.status);
  const items =
    problem.progress && problem.kind !== "items" ? `${progressText(problem.progress)}, and ` : "";
  return [
    `${lead}: ${items}${clauseOf(problem, wording)}.`,
    problem.kind === "retries"
      ? waitNote(problem.retries, at.cancelAt && timeText(at.cancelAt, wording))
      : "",
    problem.isUnmarkedRefusal ? UNMARKED_REFUSAL : "",
    isBrief ? "" : cancellationNote(at, last),
  ];
}

function uncompensatedSentence(name: string, problem: ProblemOf<"dead-letter">): string {
  const event = defaultEventName(problem.work);
  return `${event} reached ${name}, but step ${problem.step} never took it, so it was not compensated.`;
}

function leadOf(name: string, at: Situation, status: string | undefined): string {
  return at.isStarted
    ? `${name} ${status === "blocked" ? "has stopped" : "is"} ${whereText(at)}${roundNote(at.round)}`
    : `${name} has not started`;
}

/** `has waited 3 days`, or `is waiting` during the first minute. */
function waitText({ isStarted, since }: Situation, now?: Date): string {
  if (!isStarted) return "has not started: it is waiting";
  const waitedMs = now && since ? now.getTime() - Date.parse(since) : 0;
  const [unit, unitMs] = TIME_UNITS.find(([, ms]) => waitedMs >= ms) ?? ["second", 1_000];
  if (unit === "second") return "is waiting";
  return `has waited ${plural(Math.floor(waitedMs / unitMs), unit)}`;
}

/** The events that an instance waits for, by their declared names instead of generated types. */
function awaitedNames(
  at: Situation,
  { event, clientEvent }: ProblemOf<"awaits-event">,
): readonly string[] {
  return clientEvent === undefined ? [event] : (at.awaitedEvents ?? [clientEvent]);
}

function awaitedText(at: Situation, problem: ProblemOf<"awaits-event">): string {
  const { step, services } = problem;
  const sender = services.length > 0 ? `${services.join(" or ")} to send ` : "";
  return `${step === undefined ? "" : `${whereText(at)} `}for ${sender}${awaitedNames(at, problem).join(" or ")}`;
}

function timerText(
  at: Situation,
  { step, timer, events, deadline }: ProblemOf<"awaits-timer">,
  wording: Wording,
): string {
  if (step === undefined) return `for its timer ${timer}`;
  return `${whereText(at)}${events.length > 0 ? ` for ${events.join(" or ")}` : ""}${at.round ? "" : until(deadline, wording)}`;
}

/** What the timer of a step with `rounds` does: it starts the next round, or ends the step. */
function roundDeadline(
  { round, awaitedEvents }: Situation,
  deadline: string | undefined,
  wording: Wording,
): string {
  if (round === undefined || deadline === undefined) return "";
  const time = timeText(deadline, wording);
  if (!timerStartsRound(round)) return `The step times out ${time}.`;
  const due = `Its ${nextRoundText(round)} is due ${time}`;
  if (!round.isBetween) return `${due}, and the step times out only after the last.`;
  return awaitedEvents?.[0] ? `${due}, or as soon as ${awaitedEvents[0]} arrives.` : `${due}.`;
}

function timeText(time: string, { when }: Wording): string {
  return when?.(new Date(time)) ?? `at ${time}`;
}

/** What else would move the instance that is waiting. A parent only passes its child's exits on. */
function exitsSentence(cause: Explanation, wording: Wording): string {
  const { links, exits, problem } = cause;
  const index = links.findLastIndex(({ kind }) => kind === "child") + 1;
  if (exits === undefined || links.slice(0, index).some(({ kind }) => kind !== "child")) return "";
  const at = situationAt(cause, index);
  const isOwn = index === links.length;
  const named = isOwn && problem.kind === "awaits-event" ? awaitedNames(at, problem) : [];
  const declared = (type: string): string => type.replace(`xsm.${at.machineId}.`, "");
  const events = exits.events
    .filter((type) => type !== exits.rejection)
    .map(declared)
    .filter((event) => !named.includes(event));
  const name = isOwn && (wording.isBrief || index === 0) ? "it" : nameAt(cause, index);
  return [
    events.length > 0 && `${name === "it" ? "It" : name} also accepts ${events.join(" or ")}.`,
    ...outcomeSentences(
      name,
      at,
      { ...exits, rejection: exits.rejection && declared(exits.rejection) },
      wording,
    ),
  ]
    .filter(Boolean)
    .join(" ");
}

/** What a rejection and the timer would do to the instance that is waiting. */
function outcomeSentences(
  name: string,
  at: Situation,
  { rejection, deadline, onTimeout, timerTarget }: Exits,
  wording: Wording,
): readonly string[] {
  const fails = `${name === "it" ? "the saga" : name} fails and compensates`;
  const rejected = rejection === undefined ? [] : [`On ${rejection}, ${fails}.`];
  if (deadline === undefined) return rejected;
  if (timerStartsRound(at.round)) return [...rejected, roundDeadline(at, deadline, wording)];
  const time = timeText(deadline, wording);
  if (onTimeout === "fail")
    return [`${rejection ? `On ${rejection}, or if` : "If"} the step times out ${time}, ${fails}.`];
  if (onTimeout === "continue")
    return [
      ...rejected,
      `If the step times out ${time}, ${name === "it" ? "the saga" : name} continues without the event.`,
    ];
  const timer = name === "it" ? "Its timer" : `The timer of ${name}`;
  return [
    ...rejected,
    `${timer} fires ${time}${timerTarget ? `, and moves it to ${timerTarget}` : ""}.`,
  ];
}

function producerSentence(problem: ProblemOf<"awaits-event">): string {
  const { producer, machines, clientEvent, routedAs } = problem;
  if (routedAs !== undefined)
    return `Its route delivers it as ${routedAs}. Use that name in the chart, or set the route's option 'event'.`;
  if (machines !== undefined)
    return `It comes from ${machines.join(" or ")}, but no recorded event shows which instance will publish it.`;
  if (producer === "unrouted") return "No route delivers it, so only an operator can send it.";
  if (producer === "missed")
    return "That event was recorded but caused no transition: it may have arrived too early, failed a guard, or been resolved without a replay.";
  if (producer === "external") return "";
  if (clientEvent !== undefined) return "A client or an operator can send it.";
  return `No machine ${producer === "hidden" ? "that your role can see " : ""}publishes it.`;
}

/** What a cancellation means for a saga that is still active. */
export function cancellationNote(
  { cancellation, isUndone }: Situation,
  above?: Link,
  pivot = "pivot",
): string {
  if (cancellation === undefined || (above?.kind === "child" && above.isCompensation)) return "";
  if (isUndone) return "It had completed, and is being undone.";
  if (cancellation === "compensating") return "It is compensating because it was cancelled.";
  if (cancellation === "pivot")
    return `Its cancellation was requested, and applies only if the ${pivot} has no effect.`;
  const settled = cancellation === "request" ? "the request has" : "its calls have";
  return `Its cancellation was requested: compensation starts once ${settled} settled.`;
}

function leftInChild(cause: Explanation): readonly string[] {
  const { links, problem } = cause;
  const top = links.findLastIndex(({ kind }) => kind !== "child") + 1;
  const lead = `In its child saga ${descendantsText(cause, top)},`;
  const isStated = problem.error === situationAt(cause, top).ending?.error;
  if (problem.kind === "compensation-failed")
    return [`${lead} ${compensationClause(problem)}.`, compensationAdvice(problem)];
  if (
    problem.kind !== "unknown-outcome" ||
    problem.step === undefined ||
    problem.replayError !== undefined ||
    problem.compensation === "confirmed"
  )
    return [`${lead} ${clauseOf(problem)}.`];
  const clause = outcomeClause(problem, isStated ? undefined : problem.error);
  return [`${lead} ${clause}.`, stepAdviceText(problem)];
}
