// The wording of what similar orders did next. It states the evidence, and never calls an order finished. Browser-safe.

import { plural } from "../../kernel/plural.ts";
import type { Comparison, TiedEvent, TopicEvent, Usually } from "./usually.ts";
import { PEERS_MIN } from "./usually-next.ts";

const NAMED_MAX = 3;
const UNITS = [
  ["days", 86_400_000],
  ["h", 3_600_000],
  ["min", 60_000],
] as const;

/** How long a subject has waited, and what similar orders did at that point. */
export function usuallySentences(subject: string, usually: Usually): readonly string[] {
  const { verdict, after, waitedMs, hasRepeats } = usually;
  if (verdict === "final") return [usualText(usually)];
  const wait = `for ${spanText(waitedMs, Math.floor)}, since ${namesOf(usually, after).join(" and ")}`;
  const state = verdict === "quiet" ? "been quiet" : "had no event";
  return [
    `${subject} has ${hasRepeats ? "had only repeated events" : state} ${wait}.`,
    usualText(usually),
  ];
}

/** What similar orders did. */
export function usualText(usually: Usually): string {
  const { verdict, of, next, withinMs = 0, oldestMs = 0, slower, others, final } = usually;
  const count = next.reduce((sum, one) => sum + one.count, 0);
  const share =
    of === 1
      ? `the only similar order ${count === 1 ? "went on" : "has not gone on"}`
      : `${count || "none"} of ${of} similar orders went on`;
  const to = count === 0 ? "" : `, to ${nextText(usually)}`;
  switch (verdict) {
    case "final":
      return `No further event is expected, because ${final?.event} is listed in finalTypes.`;
    case "too-few":
      if (of >= PEERS_MIN)
        return `It is one of the first orders with these events. Counting later ones, ${share}${to}.`;
      return `It takes ${PEERS_MIN} earlier orders with the same events to tell what usually follows. So far, ${of === 0 ? "no similar order has been found" : share}${to}.`;
    case "usual-end":
      return `Usually nothing follows: ${share} in up to ${spanText(oldestMs, Math.floor)}${to}.`;
    case "unclear":
      return `It is unclear whether anything should follow: ${share}${to}.`;
    default: {
      const rest = others
        ? ` Of ${plural(others.of, others.areNewer ? "newer one" : "older one")}, ${others.goneOn || "none"} went on.`
        : "";
      return `${nextText(usually)} usually follows: ${share} within ${spanText(withinMs, Math.ceil)}.${slower ? ` Another ${slower} took longer.` : ""}${rest}`;
    }
  }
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

export function intakeBehindText(intake: string): string {
  return `Orders are not compared while the intake '${intake}' is not reading or has a backlog.`;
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
function spanText(ms: number, round: (value: number) => number): string {
  const [unit, unitMs] = UNITS.find(([, size]) => ms >= 2 * size) ?? ["s", 1_000];
  return `${Math.max(1, round(ms / unitMs))} ${unit}`;
}
