import { formatCount } from "@/lib/format-number.ts";
import type { RouterOutputs } from "@/trpc/react.tsx";

export type ChoreographyView = RouterOutputs["choreography"]["get"];
export type SubjectPath = RouterOutputs["choreography"]["path"];
export type ProcessView = RouterOutputs["choreography"]["process"];
export type MapNode = ChoreographyView["nodes"][number];
export type MapLink = ChoreographyView["links"][number];
export type NodeKind = MapNode["kind"] | "project" | "event";

/** The icon and label of each kind of node. */
export const NODE_KINDS = {
  machine: { glyph: "instances", words: "machine" },
  service: { glyph: "external", words: "external service" },
  outside: { glyph: "enter", words: "external producer" },
  relay: { glyph: "pipes", words: "relay" },
  feed: { glyph: "pipes", words: "feed" },
  project: { glyph: "overview", words: "project" },
  event: { glyph: "send", words: "event type" },
} as const satisfies Record<NodeKind, { glyph: string; words: string }>;

/** The name in a node's id, which is `<kind>:<name>`. */
export function mapNodeName(id: string): string {
  return id.slice(id.indexOf(":") + 1);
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
 * but nothing produces (`unsaid`). A type that a relay or feed forwards may have a consumer, and is not counted.
 */
export function orphansOf(
  view: Pick<ChoreographyView, "unheard" | "unsaid">,
): ReadonlyMap<string, { readonly unheard: number; readonly unsaid: number }> {
  const orphans = new Map<string, { unheard: number; unsaid: number }>();
  const found = { ...view, unheard: view.unheard.filter(({ forwardedBy }) => !forwardedBy) };
  for (const kind of ["unheard", "unsaid"] as const) {
    for (const { machine } of found[kind]) {
      const of = orphans.get(machine) ?? { unheard: 0, unsaid: 0 };
      of[kind] += 1;
      orphans.set(machine, of);
    }
  }
  return orphans;
}
