import { groupBy } from "@sagascope/core/internal/group-by";
import type { GraphItem } from "./fold-envelopes.ts";
import type { Rows } from "./place-rows.ts";

/** The vertical tracks that arrows use in the gutters between columns. */
export interface LinkRoutes {
  /** How many tracks the gutter after each column needs. */
  readonly tracks: readonly number[];
  readonly trackOf: (causeId: string) => number;
}

interface Bend {
  readonly cause: string;
  readonly from: number;
  readonly to: number;
  readonly start: number;
}

/**
 * Assigns arrows to vertical tracks. Arrows from the same cause share a track. Arrows from different causes share a
 * track only if they do not overlap.
 */
export function linksOf(items: readonly GraphItem[], rowOf: Rows["rowOf"]): LinkRoutes {
  const byHop = new Map<number, Bend[]>();
  const effects = groupBy(items, ({ cause }) => cause);
  for (const item of items) {
    const start = rowOf(item.id).y;
    const ends = (effects.get(item.id) ?? []).map((effect) => rowOf(effect.id).y);
    if (ends.every((end) => end === start)) continue;
    const bend = {
      cause: item.id,
      start,
      from: Math.min(start, ...ends),
      to: Math.max(start, ...ends),
    };
    byHop.set(item.hop, [...(byHop.get(item.hop) ?? []), bend]);
  }
  const tracks: number[] = [];
  const trackOfCause = new Map<string, number>();
  for (const [hop, bends] of byHop) tracks[hop] = assignTracks(bends, trackOfCause);
  return { tracks, trackOf: (cause) => trackOfCause.get(cause) ?? 0 };
}

/**
 * Assigns the tracks of one gutter and returns their number. Arrows that start lower get a track further left, so that
 * arrows coming down from above do not cross their first segment.
 */
function assignTracks(bends: readonly Bend[], into: Map<string, number>): number {
  const placed: Bend[][] = [];
  for (const bend of [...bends].sort((a, b) => b.start - a.start)) {
    let track = placed.findIndex((others) => others.every((other) => !overlaps(bend, other)));
    if (track === -1) track = placed.push([]) - 1;
    placed[track]?.push(bend);
    into.set(bend.cause, track);
  }
  return placed.length;
}

function overlaps(a: Bend, b: Bend): boolean {
  return a.from <= b.to && b.from <= a.to;
}
