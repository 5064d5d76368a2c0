import type { Box } from "@/lib/geometry.ts";
import { mapNodeName, orphansOf } from "../choreography.ts";
import { frameId, type MapLayout } from "../layout/map-layout.ts";
import { placeNumbers } from "../layout/place-numbers.ts";
import type { PathMarks } from "../path/path-marks.ts";
import type { MapLine } from "../scene/map-lines.ts";
import type { MapFocus, MapGraph, MapScene } from "../scene/map-scene.ts";
import type { LineEdge } from "./map-edge.tsx";
import type { FrameNode, PlaceNode } from "./map-node.tsx";

export interface MapProps {
  readonly graph: MapGraph;
  readonly scene: MapScene;
  readonly focus: MapFocus;
  readonly onFocus: (focus: MapFocus) => void;
  readonly marks: PathMarks | undefined;
  /** The step that the user points at in the list. */
  readonly pointedStep: number | undefined;
}

const LAYERS = { frame: 0, line: 1, path: 2, node: 4, callout: 5 } as const;

/** @param show - pans to a box that has received the keyboard's focus */
export function flowNodes(
  { graph, scene, focus, onFocus, marks }: MapProps,
  { boxes }: MapLayout,
  show: (box: Box) => void,
): (PlaceNode | FrameNode)[] {
  const orphans = orphansOf(graph);
  const frames = scene.frames.flatMap((project): FrameNode[] => {
    const box = boxes.get(frameId(project));
    if (box === undefined) return [];
    const data = {
      project,
      onSelect: () => onFocus({ project }),
      onFocus: () => show({ ...box, width: 120, height: 30 }),
    };
    return [{ id: frameId(project), type: "frame", zIndex: LAYERS.frame, ...placedAt(box), data }];
  });
  const places = scene.nodes.flatMap((node): PlaceNode[] => {
    const { id, kind, name } = node;
    const box = boxes.get(id);
    if (box === undefined) return [];
    const isSelected = id === focus.at;
    const mark = marks?.nodes.get(id);
    const target =
      kind === "project"
        ? { project: name }
        : { project: focus.project, at: isSelected ? undefined : id };
    const data = {
      node,
      box,
      isSelected,
      mark,
      hasPath: marks !== undefined,
      orphans: kind === "machine" ? orphans.get(name) : undefined,
      onSelect: () => onFocus(target),
      onFocus: () => show(box),
    };
    return [
      {
        id,
        type: "place",
        zIndex: mark?.isCallout ? LAYERS.callout : LAYERS.node,
        ...placedAt(box),
        data,
      },
    ];
  });
  return [...frames, ...places];
}

/** A line on the path shows the number of the step that the user points at, or of its failed step, or of its first. */
export function flowEdges({ scene, marks, pointedStep }: MapProps, layout: MapLayout): LineEdge[] {
  const marksOf = ({ arrows }: MapLine) => arrows.flatMap(({ id }) => marks?.arrows.get(id) ?? []);
  const stepsOf = (line: MapLine): number[] => marksOf(line).flatMap(({ steps }) => steps);
  const numbers = placeNumbers(
    layout,
    scene.lines.filter((line) => stepsOf(line).length > 0).map(({ id }) => id),
  );
  return scene.lines.flatMap((line): LineEdge[] => {
    const { id, from, to, arrows } = line;
    const route = layout.routes.get(id);
    if (route === undefined) return [];
    const at = numbers.get(id);
    const [failed] = marksOf(line).flatMap(({ failedStep }) => failedStep ?? []);
    const number = pointedStep ?? failed ?? Math.min(...stepsOf(line));
    const step = at && { at, number, hasFailed: number === failed };
    const isFaint = pointedStep !== undefined && !stepsOf(line).includes(pointedStep);
    return [
      {
        id,
        type: "line",
        source: from,
        target: to,
        zIndex: marksOf(line).length > 0 ? LAYERS.path : LAYERS.line,
        ariaLabel: `${mapNodeName(from)} ${arrows.length > 1 ? "to and from" : "to"} ${mapNodeName(to)}`,
        data: { line, route, marks, step, isFaint },
      },
    ];
  });
}

/** Without `measured`, React Flow drops the edges of an updated node until it has measured the node again. */
function placedAt({
  x,
  y,
  ...size
}: Box): Pick<PlaceNode, "position" | "width" | "height" | "measured"> {
  return { position: { x, y }, ...size, measured: size };
}
