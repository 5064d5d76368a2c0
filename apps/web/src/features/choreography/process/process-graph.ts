import type { QuietOrders } from "@sagascope/core/internal";
import { groupBy } from "@sagascope/core/internal/group-by";
import { declaredReceivers, packageIn, withoutPackage } from "@sagascope/core/internal/words";
import { formatCount, formatPlural } from "@/lib/format-number.ts";
import type { ProcessView, SubjectPath } from "../choreography.ts";
import { arrowId } from "../scene/map-lines.ts";

type Kind = Pick<ProcessView["steps"][number], "topic" | "service" | "event">;
type Envelope = SubjectPath["envelopes"][number];
export type ProcessReceiver = ProcessView["receivers"][number];

/** How many orders have stalled at a place. These counts are exact, and no part of the sample. */
export interface Stalled {
  readonly quiet: number;
  readonly possiblyQuiet: number;
}

export interface Step extends Readonly<ProcessView["steps"][number]>, Stalled {
  readonly id: string;
  /** The event type without a shared package prefix, plus its source if another step has the same type. */
  readonly name: string;
  readonly receivers: readonly ProcessReceiver[];
  readonly openLetters: number;
}

export interface Line extends Omit<ProcessView["lines"][number], "from" | "to">, Stalled {
  readonly id: string;
  readonly from: string;
  readonly to: string;
  /** The receivers blamed for a stall on this line or, without a stall, those that may send the line's second event. */
  readonly receivers: readonly ProcessReceiver[];
}

/** The process, with what is wrong now. It also has the steps that only a quiet order or the followed one had. */
export interface ProcessGraph extends Pick<ProcessView, "sampled" | "scale" | "since"> {
  readonly steps: readonly Step[];
  /** The busiest first. */
  readonly lines: readonly Line[];
  /** The events of the followed order. */
  readonly events: readonly Envelope[];
}

export function stepId({ topic, service, event }: Kind): string {
  return `event:${JSON.stringify([event, service ?? null, topic])}`;
}

export function kindOf({ topic, service, type }: Envelope): Kind {
  return { topic, service: service ?? undefined, event: type };
}

/** An order's observed events. A retry is left out, and its failures belong to the event with its id or type. */
export function eventsOf(path: SubjectPath | undefined, topics: readonly string[]): Envelope[] {
  const observed = (path?.envelopes ?? []).filter(
    ({ topic, machineId }) => machineId === null && topics.includes(topic),
  );
  const [events, retries] = [
    observed.filter((one) => !one.isRetry),
    observed.filter((one) => one.isRetry),
  ];
  const retriesOf = groupBy(
    retries,
    ({ id, type }) =>
      events.find((one) => one.id === id) ?? events.find((one) => one.type === type),
  );
  return events.map((event) => ({
    ...event,
    consumers: [event, ...(retriesOf.get(event) ?? [])].flatMap((one) => one.consumers),
  }));
}

export function processGraphOf(
  view: ProcessView,
  quiet: QuietOrders | undefined,
  events: readonly Envelope[],
): ProcessGraph {
  const ids = view.steps.map(stepId);
  const sampledLines = view.lines
    .map((line) => ({ ...line, from: ids[line.from] ?? "", to: ids[line.to] ?? "" }))
    .map((line) => ({ ...line, id: arrowId(line) }))
    .sort((one, other) => other.orders - one.orders || one.id.localeCompare(other.id));
  const stalls = stallsOf(quiet).map((stall) => {
    const line = awaitedLine(sampledLines, stall.after, stall.next);
    return { ...stall, lineId: line?.id, stepId: line?.from ?? stepId(stall.after) };
  });
  const stalledAt = (place: "lineId" | "stepId", id: string): Stalled => {
    const here = stalls.filter((stall) => stall[place] === id);
    const total = (isSure: boolean): number =>
      here.reduce((sum, one) => sum + (one.isSure === isSure ? one.count : 0), 0);
    return { quiet: total(true), possiblyQuiet: total(false) };
  };

  const unsampled = [...events.map(kindOf), ...stalls.map(({ after }) => after)].map(
    ({ topic, service, event }) => ({ topic, service, event, orders: 0, firstOf: 0, lastOf: 0 }),
  );
  const distinct = [...groupBy([...view.steps, ...unsampled], stepId).values()].flatMap((same) =>
    same.slice(0, 1),
  );
  const shown = withoutPackage(distinct, packageIn(distinct));
  const steps = distinct.map(
    (step, at): Step => ({
      ...step,
      ...stalledAt("stepId", stepId(step)),
      id: stepId(step),
      name: nameOf(shown[at] ?? step, shown),
      receivers: view.receivers.filter(
        ({ topic, types }) => topic === step.topic && types.includes(step.event),
      ),
      openLetters: view.letters.find(({ type }) => type === step.event)?.open ?? 0,
    }),
  );
  const byId = new Map(steps.map((step) => [step.id, step]));
  const lines = sampledLines.map((line): Line => {
    const [trigger, next] = [byId.get(line.from), byId.get(line.to)];
    const step = trigger && next && { types: [trigger], trigger, next: [next] };
    const named = stalls.flatMap((stall) => (stall.lineId === line.id ? stall.receivers : []));
    const blamed = named.flatMap(({ name, address }) =>
      view.receivers.filter((one) => one.name === name && one.address === address),
    );
    const declared = step ? declaredReceivers(step, view.receivers) : [];
    const receivers = stalls.some(({ lineId }) => lineId === line.id)
      ? [...new Set(blamed)]
      : declared;
    return { ...line, ...stalledAt("lineId", line.id), receivers };
  });
  return { sampled: view.sampled, scale: view.scale, since: view.since, steps, lines, events };
}

/** The line on which an order waits. With parallel steps, that need not begin at its last event. */
export function awaitedLine<One extends Pick<Line, "from" | "to">>(
  lines: readonly One[],
  after: Kind,
  next: Kind | undefined,
): One | undefined {
  const into = lines.filter(({ from, to }) => next && to === stepId(next) && from !== to);
  return into.find(({ from }) => from === stepId(after)) ?? into[0];
}

function stallsOf(quiet: QuietOrders | undefined) {
  // An order that has ended has not stalled, even if its last message waits in a stuck queue.
  const stalled = [...(quiet?.groups ?? []), ...(quiet?.possible ?? [])].filter(
    ({ usually: { verdict } }) => verdict !== "usual-end" && verdict !== "final",
  );
  return stalled.map(({ count, usually, receivers }) => ({
    count,
    receivers,
    after: usually.after,
    next: usually.next[0],
    isSure: usually.verdict === "quiet" && !usually.isUnconfirmed,
  }));
}

function nameOf(step: Kind, all: readonly Kind[]): string {
  const same = all.filter(({ event }) => event === step.event);
  if (same.length === 1) return step.event;
  const isUnique = same.filter(({ service }) => service === step.service).length === 1;
  return `${step.event} (${(isUnique && step.service) || step.topic})`;
}

/** A count of sampled orders as one of all orders: `38 orders`, or `~12,000 orders` if it is an estimate. */
export function formatOrders(count: number, { scale }: Pick<ProcessGraph, "scale">): string {
  if (scale === 1) return formatPlural(count, "order");
  if (count === 0) return "no sampled order";
  return `~${formatCount(Number((count * scale).toPrecision(count < 10 ? 1 : 2)))} orders`;
}

/** Such as `7 quiet`; undefined if no order has stalled. */
export function stalledText({ quiet, possiblyQuiet }: Stalled): string | undefined {
  const parts = [
    quiet > 0 && `${formatCount(quiet)} quiet`,
    possiblyQuiet > 0 && `${formatCount(possiblyQuiet)} possibly quiet`,
  ];
  return parts.filter(Boolean).join(", ") || undefined;
}
