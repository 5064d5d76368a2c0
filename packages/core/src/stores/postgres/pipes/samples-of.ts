import type { FeedView } from "../feeds/list-feeds.ts";
import type { BacklogRow } from "../outbox/measure-backlog.ts";

/** What a sample measures: a feed, a relay, a machine (`queue`), or all relays and machines together. */
export type PipeKind = "all" | "feed" | "relay" | "queue";

/** The backlog of one feed, relay or machine, or the total. */
export interface PipeSample {
  readonly kind: PipeKind;
  readonly project: string;
  /** The name of the feed, relay or machine; empty for the total. */
  readonly name: string;
  readonly waiting: number;
  /** When the oldest pending item arrived; null if there is none. */
  readonly oldestAt: Date | null;
}

/** A sample of the total, and one for each feed, relay or machine that has a backlog. */
export function samplesOf(
  rows: readonly BacklogRow[],
  feeds: readonly FeedView[],
): readonly PipeSample[] {
  const samples = new Map<string, PipeSample>();
  const all: PipeSample = { kind: "all", project: "", name: "", waiting: 0, oldestAt: null };
  samples.set("all", all);
  const add = (key: string, sample: PipeSample, sum: (one: number, other: number) => number) => {
    const known = samples.get(key);
    samples.set(key, {
      ...sample,
      waiting: known === undefined ? sample.waiting : sum(known.waiting, sample.waiting),
      oldestAt: earlier(known?.oldestAt ?? null, sample.oldestAt),
    });
  };
  for (const { kind, project, sink, waiting, oldestAt } of rows) {
    add("all", { ...all, waiting, oldestAt }, plus);
    add(`${kind} ${project} ${sink}`, { kind, project, name: sink, waiting, oldestAt }, plus);
  }
  for (const { project, name, behind, notNumbered, oldestAt } of feeds) {
    if (oldestAt === null) continue;
    const waiting = Number(behind) + Number(notNumbered);
    // Take the maximum over a feed's partitions. Each partition's lag includes other partitions' events, so a sum would
    // double-count them.
    add(`feed ${project} ${name}`, { kind: "feed", project, name, waiting, oldestAt }, Math.max);
  }
  return [...samples.values()];
}

function plus(one: number, other: number): number {
  return one + other;
}

function earlier(one: Date | null, other: Date | null): Date | null {
  if (one === null || other === null) return one ?? other;
  return one < other ? one : other;
}
