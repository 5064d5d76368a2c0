import { groupBy } from "@sagascope/core/internal/group-by";
import type { MapScene, SceneNode } from "../scene/map-scene.ts";

/**
 * Compares two node ids by their place in the flow: first by project, and then by the distance from the machine where
 * the flow begins. Laying out every line in this order keeps a reply from looping around a project's frame.
 */
export function flowOrder(scene: MapScene): (one: string, other: string) => number {
  const ranks = rankNodes(scene);
  const rankOf = (id: string): number => ranks.get(id) ?? 0;
  const frameRanks = new Map(ranks);
  for (const [at, frame] of scene.frames.entries()) {
    const ids = scene.nodes.filter(({ project }) => project === frame).map(({ id }) => id);
    const tieBreak = (at + 1) / (scene.frames.length + 1);
    const rank = Math.min(...ids.map(rankOf)) + tieBreak;
    for (const id of ids) frameRanks.set(id, rank);
  }
  return (one, other) =>
    (frameRanks.get(one) ?? 0) - (frameRanks.get(other) ?? 0) || rankOf(one) - rankOf(other);
}

/** Machines get even ranks, by breadth-first search. An external node gets an odd rank, next to its first machine. */
function rankNodes({ nodes, lines }: MapScene): ReadonlyMap<string, number> {
  const arrows = lines.flatMap((line) => line.arrows);
  const outgoing = groupBy(arrows, ({ from }) => from);
  const incoming = groupBy(arrows, ({ to }) => to);
  const consumersOf = (id: string): string[] => (outgoing.get(id) ?? []).map(({ to }) => to);
  const producersOf = (id: string): string[] => (incoming.get(id) ?? []).map(({ from }) => from);
  const machines = new Set(nodes.filter(isInternal).map(({ id }) => id));
  const layersFrom = (root: string, skipped: Iterable<string> = []): string[][] => {
    const seen = new Set([...skipped, root]);
    const layers = [[root]];
    for (const layer of layers) {
      const next = [...new Set(layer.flatMap(consumersOf))].filter(
        (id) => machines.has(id) && !seen.has(id),
      );
      for (const id of next) seen.add(id);
      if (next.length > 0) layers.push(next);
    }
    return layers;
  };
  const started = new Set(
    arrows
      .filter(({ from, links }) => machines.has(from) && links.some(({ isStart }) => isStart))
      .map(({ to }) => to),
  );
  // Among machines that reach each other, the flow begins at one that no other machine starts.
  const candidates = [...machines]
    .map((id) => ({ id, reach: layersFrom(id).flat().length, degree: consumersOf(id).length }))
    .sort(
      (one, other) =>
        other.reach - one.reach ||
        Number(started.has(one.id)) - Number(started.has(other.id)) ||
        other.degree - one.degree,
    );

  const ranks = new Map<string, number>();
  const roots = new Set<string>();
  for (const { id } of candidates) {
    if (ranks.has(id)) continue;
    roots.add(id);
    const first = ranks.size;
    for (const [depth, layer] of layersFrom(id, ranks.keys()).entries())
      for (const member of layer) ranks.set(member, 2 * (first + depth));
  }
  const ordered = [...ranks];
  for (const { id } of nodes.filter((node) => !isInternal(node))) {
    const near = [...consumersOf(id), ...producersOf(id)];
    const [machine = "", rank = 0] = ordered.find(([one]) => near.includes(one)) ?? [];
    const startsFlow = roots.has(machine) && !producersOf(id).includes(machine);
    ranks.set(id, startsFlow ? rank - 1 : rank + 1);
  }
  return ranks;
}

function isInternal({ kind }: SceneNode): boolean {
  return kind === "machine" || kind === "project";
}
