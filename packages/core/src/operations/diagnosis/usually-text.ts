// The wording of what similar orders did next. It states the evidence, and never calls an order finished. Browser-safe.

import type { NewAddress } from "../../receivers/new-addresses.ts";
import { newAddressText } from "../../receivers/receiver-text.ts";
import { PEERS_MIN } from "./usual-step.ts";
import type {
  AwaitedReceiver,
  Comparison,
  PausedComparison,
  TiedEvent,
  TopicEvent,
  Usually,
} from "./usually.ts";

const NAMED_MAX = 3;
const UNITS = [
  ["days", 86_400_000],
  ["h", 3_600_000],
  ["min", 60_000],
] as const;

export const UNCONFIRMED_TEXT =
  "The step has been observed for less than a week, so its service may just be closed.";

/**
 * How long a subject has waited and what usually follows, and then why that is unknown, if it is.
 *
 * @param whereabouts - a clause about the last event's message
 */
export function usuallySentences(
  subject: string,
  usually: Usually,
  whereabouts = "",
): readonly string[] {
  const { verdict, waitedMs, hasRepeats } = usually;
  if (verdict === "final") return [usualText(usually)];
  const [span, after] = [spanText(waitedMs, Math.floor), afterText(usually)];
  if (verdict === "usual-end")
    return [
      `${subject} reached ${after} ${span} ago${whereabouts}; u${usualText(usually).slice(1)}`,
    ];
  const state = verdict === "quiet" ? "been quiet" : "had no event";
  const fact = `${subject} has ${hasRepeats ? "had only repeated events" : state} for ${span}, since ${after}${whereabouts}`;
  return verdict === "quiet" || verdict === "on-its-way"
    ? [`${fact}; ${usualText(usually)}`]
    : [`${fact}.`, usualText(usually)];
}

export function afterText(usually: Usually): string {
  return namesOf(usually, usually.after).join(" and ");
}

/** What orders did at the same step. The counts include the judged order. */
export function usualText(usually: Usually): string {
  const { verdict, of, next, withinMs = 0, oldestMs = 0, hasClosedHours, final } = usually;
  const count = next.reduce((sum, one) => sum + one.count, 0);
  const share = `${count || "none"} of ${of} orders with these events went on`;
  const to = count === 0 ? "" : `, to ${nextText(usually)}`;
  switch (verdict) {
    case "final":
      return `No further event is expected, because ${final ? `${final.event} is listed in finalTypes` : "an operator resolved the order"}.`;
    case "too-few":
      if (of >= PEERS_MIN)
        return `It is older than every similar order that went on. In the last four weeks, ${share}${to}.`;
      return `It takes ${PEERS_MIN} similar orders to tell what usually follows. So far, ${of <= 1 ? "there is no other" : share}${to}.`;
    case "usual-end":
      return `Usually nothing follows: ${share} in up to ${spanText(oldestMs, Math.floor)}${to}.`;
    case "unclear":
      return `It is unclear whether anything should follow: ${share}${to}.`;
    default:
      return `${nextText(usually)} usually follows within ${spanText(withinMs, Math.ceil)}${hasClosedHours ? " of opening hours" : ""}.`;
  }
}

/** Whether an order's message waits in the queue of the culprit, or of every candidate. */
export function isInQueue(receivers: readonly AwaitedReceiver[]): boolean {
  return (
    receivers.length > 0 && receivers.every((one) => one.isBlocking && one.message === "waiting")
  );
}

/** Whether an order is quiet, or its message waits at a stuck receiver for longer than is known to be usual. */
export function isHeldUp({ usually, receivers = [] }: Comparison): boolean {
  const isOpen = usually?.verdict === "too-few" || usually?.verdict === "unclear";
  return usually?.verdict === "quiet" || (isOpen && isInQueue(receivers));
}

/** Sorts a subject's events into the order in which it had them, if that has been read. */
export function inSequence<Event extends Omit<TopicEvent, "topic">>(
  events: readonly Event[],
  { sequence = [] }: Comparison = {},
): readonly Event[] {
  const placeOf = ({ event, service }: Event): number =>
    sequence.findIndex((one) => one.event === event && one.service === service);
  return events.toSorted((one, other) => placeOf(one) - placeOf(other));
}

/** Why orders are not compared, if they are not. */
export function pauseText({ intakeBehind, isIndexing }: PausedComparison): string | undefined {
  if (intakeBehind !== undefined)
    return `Orders are not compared while the intake '${intakeBehind}' is not reading or has a backlog.`;
  return (
    isIndexing && "Orders are not compared while their events wait for a worker to index them."
  );
}

export function newAddressesText(addresses: readonly NewAddress[] = []): string | undefined {
  if (addresses.length === 0) return undefined;
  const names = addresses.slice(0, NAMED_MAX).map(newAddressText);
  if (addresses.length > NAMED_MAX) names.push(`${addresses.length - NAMED_MAX} more`);
  return `The next event may have gone to an address that is new and not observed: ${names.join("; ")}.`;
}

function nextText(usually: Usually): string {
  const { next } = usually;
  const names = next
    .slice(0, NAMED_MAX)
    .map(
      (one) => `${namesOf(usually, one).join(" with ")}${next.length > 1 ? ` (${one.count})` : ""}`,
    );
  if (next.length > NAMED_MAX) names.push("another type");
  return [names.slice(0, -1).join(", "), names.at(-1)].filter(Boolean).join(" or ");
}

function namesOf(usually: Usually, event: TiedEvent): readonly string[] {
  return withTied(event).map((one) => nameOf(usually, one));
}

export function withTied(event: TiedEvent): readonly TopicEvent[] {
  return [event, ...(event.tiedWith ?? [])];
}

/** An event's type, with its sender or topic if the text names another event of that type. */
function nameOf({ after, next }: Usually, { event, service, topic }: TopicEvent): string {
  const same = [after, ...next]
    .flatMap(withTied)
    .filter((one) => one.event === event && (one.service !== service || one.topic !== topic));
  if (same.length === 0) return event;
  const isOnly = service && same.every((one) => one.service !== service);
  return isOnly ? `${event} from ${service}` : `${event} on ${topic}`;
}

/** A unit is used from two on, so that rounding changes a time by less than half. */
export function spanText(ms: number, round: (value: number) => number): string {
  const [unit, unitMs] = UNITS.find(([, size]) => ms >= 2 * size) ?? ["s", 1_000];
  return `${Math.max(1, round(ms / unitMs))} ${unit}`;
}
