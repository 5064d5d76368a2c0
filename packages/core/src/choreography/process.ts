// What follows what among the events of observed orders. docs/reference/choreography-map.md states these rules for users.

/** Two types are parallel if the rarer of their two orders has this share, and at least this many orders. */
const PARALLEL = { shareMin: 0.05, ordersMin: 2 } as const;

/** An event type, with its observer and topic. */
interface TopicEvent {
  readonly event: string;
  readonly service: string | undefined;
  readonly topic: string;
}

/** Every event of one order, oldest first. Events of one step have the same `key`. */
export type Sequence = readonly {
  readonly key: string;
  readonly kind: TopicEvent;
  readonly atMs: number;
}[];

/** An event type, and how many orders had it, began with it and have had nothing after it. */
export interface ProcessStep extends TopicEvent {
  readonly orders: number;
  readonly firstOf: number;
  readonly lastOf: number;
}

/** One step follows another. `from` and `to` are indexes of steps, and are equal for a repeat. */
export interface ProcessLine {
  readonly from: number;
  readonly to: number;
  readonly orders: number;
  readonly medianMs: number;
  /** Whether most of its orders also took another line from the same event. */
  readonly isParallel: boolean;
}

export interface Process {
  readonly steps: readonly ProcessStep[];
  readonly lines: readonly ProcessLine[];
}

type IsParallel = (key: string, otherKey: string) => boolean;

/** Summarise orders as steps and lines. Parallel steps both follow the step before them, and not each other. */
export function processOf(sequences: readonly Sequence[]): Process {
  const isParallel = parallelTypesOf(sequences);
  const steps = new Map<string, { index: number } & Mutable<ProcessStep>>();
  const lines = new Map<string, { from: number; to: number; waits: number[]; forks: number }>();
  const stepOf = ({ key, kind }: Sequence[number]) =>
    obtain(steps, key, () => ({ ...kind, index: steps.size, orders: 0, firstOf: 0, lastOf: 0 }));

  for (const sequence of sequences) {
    const events = withNeighbours(sequence, isParallel);
    const stepsOf = (some: readonly Placed[]) => new Set(some.map(stepOf));
    for (const step of stepsOf(events)) step.orders += 1;
    for (const step of stepsOf(events.filter(({ earlier }) => earlier.size === 0)))
      step.firstOf += 1;
    for (const step of stepsOf(events.filter(({ next }) => next.length === 0))) step.lastOf += 1;
    // An order that takes a line several times counts once, with its first time.
    const taken = new Set<string>();
    for (const event of events) {
      for (const next of event.next) {
        const [from, to] = [stepOf(event).index, stepOf(next).index];
        const id = `${from} ${to}`;
        if (taken.has(id)) continue;
        taken.add(id);
        const line = obtain(lines, id, () => ({ from, to, waits: [], forks: 0 }));
        line.waits.push(next.atMs - event.atMs);
        if (event.next.length > 1) line.forks += 1;
      }
    }
  }
  return {
    steps: [...steps.values()].map(({ index, ...step }) => step),
    lines: [...lines.values()].map(({ from, to, waits, forks }) => ({
      from,
      to,
      orders: waits.length,
      medianMs: waits.sort((one, other) => one - other)[Math.floor((waits.length - 1) / 2)] ?? 0,
      isParallel: forks * 2 > waits.length,
    })),
  };
}

type Mutable<Type> = { -readonly [Key in keyof Type]: Type[Key] };

type Placed = Sequence[number] & {
  /** All the events that it follows, directly or not. */
  readonly earlier: Set<Placed>;
  readonly next: Placed[];
};

/** An event follows each earlier one that is not parallel to it, unless it already follows that one through another. */
function withNeighbours(sequence: Sequence, isParallel: IsParallel): readonly Placed[] {
  const placed: Placed[] = [];
  for (const one of sequence) {
    const event: Placed = { ...one, earlier: new Set(), next: [] };
    for (const before of placed.toReversed()) {
      if (event.earlier.has(before) || isParallel(before.key, event.key)) continue;
      before.next.push(event);
      for (const earlier of [before, ...before.earlier]) event.earlier.add(earlier);
    }
    placed.push(event);
  }
  return placed;
}

/** Only a type's first event counts, so that the steps of a loop are not parallel. */
function parallelTypesOf(sequences: readonly Sequence[]): IsParallel {
  const ordersWith = new Map<string, Map<string, number>>();
  for (const sequence of sequences) {
    const keys = [...new Set(sequence.map(({ key }) => key))];
    for (const [at, key] of keys.entries()) {
      const later = obtain(ordersWith, key, () => new Map<string, number>());
      for (const other of keys.slice(at + 1)) later.set(other, (later.get(other) ?? 0) + 1);
    }
  }
  return (key, otherKey) => {
    const oneWay = ordersWith.get(key)?.get(otherKey) ?? 0;
    const otherWay = ordersWith.get(otherKey)?.get(key) ?? 0;
    const needed = Math.max(PARALLEL.ordersMin, PARALLEL.shareMin * (oneWay + otherWay));
    return Math.min(oneWay, otherWay) >= needed;
  };
}

function obtain<Value>(map: Map<string, Value>, key: string, create: () => Value): Value {
  const value = map.get(key) ?? create();
  map.set(key, value);
  return value;
}
