import { centreOf } from "../../../lib/geometry.ts";
import type { ChartLayout, PlacedNode } from "../layout/chart-layout.ts";

export type MoveKey = "ArrowLeft" | "ArrowRight" | "ArrowUp" | "ArrowDown";

/** The weight of sideways distance, which favours states that are straight ahead. */
const SIDEWAYS_WEIGHT = 2.5;

/**
 * The state that an arrow key moves to: the nearest connected state in that direction, or else the nearest unconnected
 * state in that direction.
 */
export function neighbourOf(layout: ChartLayout, path: string, key: MoveKey): string | undefined {
  const leaves = layout.nodes.filter((node) => !node.isContainer);
  const from = layout.nodes.find((node) => node.path === path);
  if (!from) return leaves[0]?.path;
  const joined = connectedStates(layout, path);
  const ahead = leaves.flatMap((node) => {
    const cost = node === from ? undefined : costOf(from, node, key);
    return cost === undefined ? [] : [{ node, cost }];
  });
  const along = ahead.filter(({ node }) => joined.has(node.path));
  const best = (along.length > 0 ? along : ahead).sort((a, b) => a.cost - b.cost)[0];
  return best?.node.path;
}

/** The targets of arrows from this state or its ancestors, and the sources of arrows to this state. */
function connectedStates(layout: ChartLayout, path: string): ReadonlySet<string> {
  const isHere = (end: string) => end === path || path.startsWith(`${end}.`);
  return new Set(
    layout.edges.flatMap(({ from, to }) => [
      ...(isHere(from) ? [to] : []),
      ...(to === path ? [from] : []),
    ]),
  );
}

function costOf(from: PlacedNode, to: PlacedNode, key: MoveKey): number | undefined {
  const [a, b] = [centreOf(from.box), centreOf(to.box)];
  const [dx, dy] = [b.x - a.x, b.y - a.y];
  const [ahead, sideways] = {
    ArrowLeft: [-dx, dy],
    ArrowRight: [dx, dy],
    ArrowUp: [-dy, dx],
    ArrowDown: [dy, dx],
  }[key] as [number, number];
  return ahead <= 1 ? undefined : ahead + Math.abs(sideways) * SIDEWAYS_WEIGHT;
}

/** The state's container (`ArrowUp`), or a container's first child (`ArrowDown`). */
export function nestedOf(layout: ChartLayout, path: string, key: MoveKey): string | undefined {
  const node = layout.nodes.find((one) => one.path === path);
  if (key === "ArrowUp") return layout.nodes.find((one) => one.path === node?.parent)?.path;
  if (key !== "ArrowDown" || !node) return undefined;
  return layout.nodes.find(({ parent }) => parent === path)?.path;
}
