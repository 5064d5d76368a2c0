// The wording of a diagnosis's `text` and `summary`. Nothing reads these sentences back.

import { progressText } from "../../ports/item-groups.ts";
import type { Explanation, Link, ProblemOf, Situation } from "./explanation.ts";
import { compensationAdvice, endClause, endedSentences, endingSentences } from "./failure-text.ts";
import { because, clauseOf, stepText, unknownOutcomeAdvice, whereText } from "./problem-text.ts";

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
  const isNamed =
    subject === situationAt(cause, known).subject && !(cause.isElsewhere && index === 0);
  return isNamed ? machineId : `${machineId} (${subject})`;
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
  return [`${lead}: ${items}it waits for ${child}.`, cancellationNote(at, cause.links[index - 1])];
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
        `${name} is ${whereText(at)}, and the cause is unknown: it has no call or timer, and no known producer is about to publish an event that it waits for.`,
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
  return [`${lead}: ${items}${clauseOf(problem)}.`, cancellationNote(at, last)];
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

function producerSentence({
  producer,
  services,
  machines,
  clientEvent,
}: ProblemOf<"awaits-event">): string {
  if (machines !== undefined)
    return `It comes from ${machines.join(" or ")}, but no recorded event shows which instance will publish it.`;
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

function cancellationNote({ cancellation }: Situation, above: Link | undefined): string {
  if (cancellation === undefined || (above?.kind === "child" && above.isCompensation)) return "";
  if (cancellation === "compensating") return "It is compensating because it was cancelled.";
  if (cancellation === "pivot")
    return "Its cancellation was requested, and applies only if the pivot has no effect.";
  const settled = cancellation === "request" ? "the request has" : "its calls have";
  return `Its cancellation was requested: compensation starts once ${settled} settled.`;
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
  const what =
    (problem.hasSucceeded ?? problem.isFound) ? success : `may have taken effect${error}`;
  return [`${lead} step ${stepText(problem)} ${what}.`, `${unknownOutcomeAdvice(problem)}.`];
}
