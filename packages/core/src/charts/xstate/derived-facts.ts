import type { Chart } from "../chart.ts";

/** An event that a machine publishes with `emit`. */
export interface DerivedEmit {
  readonly type: string;
  /** Path of the state; empty where it is not known. */
  readonly state: string;
  /** The chart's name of the event that leads to it; null on entry or exit, or where it is not known. */
  readonly event: string | null;
}

/** What `fromXState` records in `meta.xstate` of the chart that it derives. */
export interface DerivedFacts {
  /** Some of its code has no name, so the chart alone does not say what runs. */
  readonly hasInlineCode: boolean;
  readonly emits: readonly DerivedEmit[];
  /** Only in the root machine: the chart of every child machine, by actor name (`oven`, `oven/tray`). */
  readonly children: Readonly<Record<string, Chart>>;
  /** Only in the root machine: the name of all actor logic. The chart does not show what `spawn` starts. */
  readonly actors: readonly string[];
  /** Only in the root machine: the hash (see `identitiesOf`) of each inline promise and callback, by actor name, if there are several. */
  readonly inlineSources: Readonly<Record<string, string>>;
}

/** Undefined for a chart that was written as JSON. */
export function derivedFactsOf(chart: Pick<Chart, "meta">): DerivedFacts | undefined {
  const facts = chart.meta?.xstate as Partial<DerivedFacts> | null | undefined;
  if (typeof facts?.hasInlineCode !== "boolean" || !Array.isArray(facts.emits)) return undefined;
  const { hasInlineCode, emits, children = {}, actors = [], inlineSources = {} } = facts;
  return { hasInlineCode, emits, children, actors, inlineSources };
}
