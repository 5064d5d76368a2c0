import { type Box, centreOf, crosses, overlap, segmentsOf } from "../../../lib/geometry.ts";
import { textWidth } from "../../../lib/text-width.ts";
import type { MapScene } from "../scene/map-scene.ts";
import { TEXT_PX } from "./layout-map.ts";
import { frameId, type MapLayout } from "./map-layout.ts";

const CALLOUT = { height: 20, padding: 16, widthMax: 320 } as const;
/** The room around a callout, which also keeps it off the arrowheads. */
const CLEARANCE = 4;
const STEP = 6;
/** Thinner than a lit line, so that a stem does not look like one. */
const STEM_WIDTH = 1;
/** The least distance between a stem and a corner of its node or callout. Their left and right sides are short. */
const STEM_INSET = { vertical: 10, horizontal: 6 } as const;
/** What each flaw of a place costs, in pixels of distance from the node. */
const COSTS = { offCentre: 0.1, paleLine: 12, stemOverLine: 30, stemOverBox: 300 } as const;

export interface PlacedCallout {
  readonly box: Box;
  /** The straight line that joins it to its node. */
  readonly stem: Box;
}

/**
 * Places a callout near each node of `texts`. None covers a node, a project's name, a label, a lit line or another callout, so one
 * may lie outside the layout. Earlier entries get the better places.
 */
export function placeCallouts(
  scene: MapScene,
  layout: MapLayout,
  texts: ReadonlyMap<string, string>,
  litLineIds: ReadonlySet<string>,
): ReadonlyMap<string, PlacedCallout> {
  const segmentsWhere = (isLit: boolean) =>
    scene.lines
      .filter(({ id }) => litLineIds.has(id) === isLit)
      .flatMap(({ id }) => segmentsOf(layout.routes.get(id)?.points ?? []));
  const [lit, pale] = [segmentsWhere(true), segmentsWhere(false)];
  const taken = [
    ...scene.nodes.flatMap(({ id }) => layout.boxes.get(id) ?? []),
    ...scene.lines.flatMap(({ id }) => layout.routes.get(id)?.label ?? []),
    ...scene.frames.flatMap((project) => frameTitleOf(layout, project) ?? []),
  ];
  const costOf = (node: Box, { box, stem }: PlacedCallout): number => {
    const count = (segments: typeof lit, area: Box): number =>
      segments.filter(([from, to]) => crosses(from, to, area)).length;
    if (taken.some((other) => overlap(box, other, CLEARANCE)) || count(lit, padded(box)) > 0)
      return Number.POSITIVE_INFINITY;
    const [from, to] = [centreOf(node), centreOf(box)];
    return (
      COSTS.offCentre * (Math.abs(from.x - to.x) + Math.abs(from.y - to.y)) +
      COSTS.paleLine * count(pale, box) +
      COSTS.stemOverLine * count(lit, padded(stem)) +
      COSTS.stemOverBox * taken.filter((other) => other !== node && overlap(stem, other)).length
    );
  };
  const placed = new Map<string, PlacedCallout>();
  for (const [id, text] of texts) {
    const node = layout.boxes.get(id);
    if (node === undefined) continue;
    const width = Math.ceil(textWidth(text, "name", TEXT_PX)) + CALLOUT.padding;
    const callout = cheapest(node, Math.min(width, CALLOUT.widthMax), (one) => costOf(node, one));
    placed.set(id, callout);
    taken.push(callout.box, callout.stem);
  }
  return placed;
}

/** The area of a project's icon and name, in the top left corner of its frame. */
export function frameTitleOf({ boxes }: MapLayout, project: string): Box | undefined {
  const frame = boxes.get(frameId(project));
  return frame && { ...frame, width: textWidth(project, "name", TEXT_PX) + 40, height: 26 };
}

/** Searches outwards. It ends because every place beyond the drawing is free. */
function cheapest(node: Box, width: number, costOf: (one: PlacedCallout) => number): PlacedCallout {
  let best: { readonly callout: PlacedCallout; readonly cost: number } | undefined;
  for (let distance = STEP; ; distance += STEP) {
    if (best && best.cost <= distance) return best.callout;
    for (const callout of placesAt(node, width, distance)) {
      const cost = distance + costOf(callout);
      if (cost < (best?.cost ?? Number.POSITIVE_INFINITY)) best = { callout, cost };
    }
  }
}

/** The places below, above, right and left of a node that a straight stem of this length can reach. */
function placesAt(node: Box, width: number, distance: number): PlacedCallout[] {
  const beside = placesBelowAndAbove(
    flipped(node),
    CALLOUT.height,
    width,
    distance,
    STEM_INSET.horizontal,
  );
  return [
    ...placesBelowAndAbove(node, width, CALLOUT.height, distance, STEM_INSET.vertical),
    ...beside.map(({ box, stem }) => ({ box: flipped(box), stem: flipped(stem) })),
  ];
}

function placesBelowAndAbove(
  node: Box,
  width: number,
  height: number,
  distance: number,
  inset: number,
): PlacedCallout[] {
  const steps = Math.floor(((node.width + width) / 2 - 2 * inset) / STEP);
  return Array.from({ length: 2 * steps + 1 }, (_, at) => (at - steps) * STEP).flatMap((shift) => {
    const x = centreOf(node).x - width / 2 + shift;
    const middle = (Math.max(x, node.x) + Math.min(x + width, node.x + node.width)) / 2;
    const box = { x, width, height };
    const stem = { x: middle - STEM_WIDTH / 2, width: STEM_WIDTH, height: distance };
    const [below, above] = [node.y + node.height, node.y - distance];
    return [
      { box: { ...box, y: below + distance }, stem: { ...stem, y: below } },
      { box: { ...box, y: above - height }, stem: { ...stem, y: above } },
    ];
  });
}

function flipped({ x, y, width, height }: Box): Box {
  return { x: y, y: x, width: height, height: width };
}

function padded({ x, y, width, height }: Box): Box {
  const more = 2 * CLEARANCE;
  return { x: x - CLEARANCE, y: y - CLEARANCE, width: width + more, height: height + more };
}
