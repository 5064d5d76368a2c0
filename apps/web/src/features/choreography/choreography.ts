import { formatCount } from "@/lib/format-number.ts";
import type { RouterOutputs } from "@/trpc/react.tsx";
import { groupBy } from "../../lib/group-by.ts";

export type ChoreographyView = RouterOutputs["choreography"]["get"];
export type MapNode = ChoreographyView["nodes"][number];
export type MapLink = ChoreographyView["links"][number];

/** The icon and label of each kind of node. */
export const NODE_KINDS = {
  machine: { glyph: "instances", words: "machine" },
  service: { glyph: "external", words: "observed, no chart" },
  outside: { glyph: "enter", words: "external producer" },
  relay: { glyph: "pipes", words: "relay" },
  feed: { glyph: "pipes", words: "feed" },
} as const satisfies Record<MapNode["kind"], { glyph: string; words: string }>;

/** All links from one node to another, drawn as one arrow. */
export interface LinkBundle {
  readonly id: string;
  readonly from: string;
  readonly to: string;
  /** Sorted by count, descending. */
  readonly links: readonly MapLink[];
  readonly look: BundleStyle;
}

/** An arrow's style, determined by the most severe link in its bundle. */
export type BundleStyle = "failed" | "warning" | "rest" | "untaken";

/** Groups links by source and target, since one arrow per event type would clutter the map. */
export function bundlesOf(links: readonly MapLink[]): readonly LinkBundle[] {
  const byPair = groupBy(links, ({ from, to }) => `${from} → ${to}`);
  return [...byPair].map(([id, bundle]) => {
    const sorted = bundle.toSorted(
      (one, other) => other.count - one.count || one.type.localeCompare(other.type),
    );
    const { from = "", to = "" } = sorted[0] ?? {};
    return { id, from, to, links: sorted, look: bundleStyle(sorted) };
  });
}

function bundleStyle(links: readonly MapLink[]): BundleStyle {
  if (links.some(({ openLetters, isUnhandled }) => openLetters > 0 || isUnhandled)) return "failed";
  if (links.some(({ isEndless }) => isEndless)) return "warning";
  return links.some(({ count }) => count > 0) ? "rest" : "untaken";
}

export function mapNodeName(nodes: readonly MapNode[], id: string): string {
  return nodes.find((node) => node.id === id)?.name ?? id;
}

const HOUR_MS = 3_600_000;

/** The hours that the counts cover. At least a minute, so that one early event is not extrapolated into a high rate. */
export function hoursCounted({ since }: Pick<ChoreographyView, "since">, nowMs: number): number {
  return Math.max(1 / 60, (nowMs - since.getTime()) / HOUR_MS);
}

/** The average rate: `12 per min`, `3.5 per h`, `2 per day`; empty for a count of zero. */
export function formatEventRate(count: number, hours: number): string {
  if (count === 0) return "";
  const perHour = count / hours;
  if (perHour >= 60) return `${rounded(perHour / 60)} per min`;
  return perHour >= 1 ? `${rounded(perHour)} per h` : `${rounded(perHour * 24)} per day`;
}

function rounded(rate: number): string {
  return rate < 10 ? String(Math.round(rate * 10) / 10) : formatCount(Math.round(rate));
}

/**
 * Counts, per machine, the event types that it publishes but nothing consumes (`unheard`), and those that it expects
 * but nothing produces (`unsaid`).
 */
export function orphansOf(
  view: Pick<ChoreographyView, "unheard" | "unsaid">,
): ReadonlyMap<string, { readonly unheard: number; readonly unsaid: number }> {
  const orphans = new Map<string, { unheard: number; unsaid: number }>();
  for (const kind of ["unheard", "unsaid"] as const) {
    for (const { machine } of view[kind]) {
      const of = orphans.get(machine) ?? { unheard: 0, unsaid: 0 };
      of[kind] += 1;
      orphans.set(machine, of);
    }
  }
  return orphans;
}
