import {
  type Box,
  contains,
  crosses,
  overlap,
  type Point,
  segmentsOf,
} from "../../../../lib/geometry.ts";
import type { ChartLayout } from "../chart-layout.ts";
import { reservedAreas } from "../reserved-areas.ts";

/** The overlap, in pixels, that is ignored so that boxes may touch. */
const TOLERANCE = 0.5;

/**
 * Describes every defect in a layout: overlapping states or labels, arrows that cross them or are diagonal, states
 * outside their containers, arrows that miss their source or target, and anything outside the drawing.
 */
export function findLayoutFaults(layout: ChartLayout): readonly string[] {
  return [
    ...collisions(layout),
    ...reservedAreaOverlaps(layout),
    ...missingLabels(layout),
    ...outOfBounds(layout),
    ...wrongEnds(layout),
  ];
}

/** Finds labels that overlap titles or timer pills, and titles that are overlapped or crossed by an arrow. */
function reservedAreaOverlaps(layout: ChartLayout): readonly string[] {
  const { titles: titleAreas, pills } = reservedAreas(layout);
  const labels = layout.edges.flatMap(({ id, label }) =>
    label ? [{ name: `label ${label.lines.join(" ")} of ${id}`, box: label.box }] : [],
  );
  const leaves = layout.nodes
    .filter((node) => !node.isContainer)
    .map(({ path, box }) => ({ name: path, box }));
  const pairs = [
    ...titleAreas.flatMap((one, at) =>
      titleAreas.slice(at + 1).map((other) => [one, other] as const),
    ),
    ...titleAreas.flatMap((one) => [...leaves, ...pills].map((other) => [one, other] as const)),
    ...labels.flatMap((one) => [...titleAreas, ...pills].map((other) => [one, other] as const)),
  ];
  const lines = [
    ...layout.edges,
    ...layout.starts.map(({ to, points }) => ({ id: `start of ${to}`, points })),
  ];
  return [
    ...pairs
      .filter(([one, other]) => overlap(grown(one.box, -TOLERANCE), other.box))
      .map(([one, other]) => `${one.name} on ${other.name}`),
    ...titleAreas.flatMap(({ name, box }) =>
      lines
        .filter(({ points }) =>
          segmentsOf(points).some(([from, to]) => crosses(from, to, grown(box, -TOLERANCE))),
        )
        .map(({ id }) => `${id} through ${name}`),
    ),
  ];
}

function missingLabels({ edges }: ChartLayout): readonly string[] {
  return edges
    .filter(({ lines, label }) => lines.length > 0 && !label)
    .map(({ id, lines }) => `${id} does not say ${lines.join(" ")}`);
}

function collisions(layout: ChartLayout): readonly string[] {
  const solid = [
    ...layout.nodes
      .filter((node) => !node.isContainer)
      .map(({ path, box }) => ({ name: path, box })),
    ...layout.edges.flatMap(({ id, label }) =>
      label ? [{ name: `label ${label.lines.join(" ")} of ${id}`, box: label.box }] : [],
    ),
  ];
  const lines = [
    ...layout.edges,
    ...layout.starts.map(({ to, points }) => ({ id: `start of ${to}`, points })),
  ].flatMap(({ id, points }) => segmentsOf(points).map(([from, to]) => ({ id, from, to })));
  return [
    ...lines
      .filter(
        ({ from, to }) =>
          Math.abs(from.x - to.x) > TOLERANCE && Math.abs(from.y - to.y) > TOLERANCE,
      )
      .map(({ id }) => `${id} is slanted`),
    ...solid.flatMap((one, at) => [
      ...solid
        .slice(at + 1)
        .filter((other) => overlap(one.box, other.box))
        .map((other) => `${one.name} on ${other.name}`),
      ...lines
        .filter(({ from, to }) => crosses(from, to, grown(one.box, -TOLERANCE)))
        .map(({ id }) => `${id} through ${one.name}`),
    ]),
  ];
}

function outOfBounds({ nodes, edges, width, height }: ChartLayout): readonly string[] {
  const page: Box = { x: 0, y: 0, width, height };
  const boxes = new Map(nodes.map(({ path, box }) => [path, box]));
  const isOutside = (outer: Box, box: Box) =>
    !contains(grown(outer, TOLERANCE), box) ||
    !contains(grown(outer, TOLERANCE), { x: box.x + box.width, y: box.y + box.height });
  return [
    ...nodes
      .filter(({ parent, box }) => isOutside(boxes.get(parent ?? "\u0000") ?? page, box))
      .map(({ path }) => `${path} outside of its container`),
    ...edges
      .filter(({ points }) => points.some((point) => !contains(grown(page, TOLERANCE), point)))
      .map(({ id }) => `${id} outside of the drawing`),
    ...edges
      .filter(({ label }) => label && isOutside(page, label.box))
      .map(({ id }) => `label of ${id} outside of the drawing`),
  ];
}

function wrongEnds({ nodes, edges }: ChartLayout): readonly string[] {
  const boxes = new Map(nodes.map(({ path, box }) => [path, box]));
  const isAt = (path: string, point: Point | undefined) => {
    const box = boxes.get(path);
    return box !== undefined && point !== undefined && contains(grown(box, 1), point);
  };
  return edges.flatMap(({ id, from, to, points }) => [
    ...(isAt(from, points[0]) ? [] : [`${id} does not begin at ${from}`]),
    ...(isAt(to, points.at(-1)) ? [] : [`${id} does not end at ${to}`]),
  ]);
}

function grown(box: Box, by: number): Box {
  return { x: box.x - by, y: box.y - by, width: box.width + 2 * by, height: box.height + 2 * by };
}
