import type { ReactNode } from "react";
import type { Box } from "@/lib/geometry.ts";
import { mapNodeName, type orphansOf } from "../choreography.ts";
import { frameId, type MapLayout } from "../layout/map-layout.ts";
import type { PlacedPath } from "../layout/place-path.ts";
import type { PathMarks, Pointed } from "../path/path-marks.ts";
import type { MapFocus, MapScene } from "../scene/map-scene.ts";
import type { LineEdge } from "./map-edge.tsx";
import type { FrameNode, PlaceNode } from "./map-node.tsx";

export interface MapProps {
  readonly scene: MapScene;
  readonly orphans?: ReturnType<typeof orphansOf>;
  readonly legend: ReactNode;
  readonly focus: MapFocus;
  readonly onFocus: (focus: MapFocus) => void;
  readonly marks: PathMarks | undefined;
  /** Identifies the subject whose path is marked. */
  readonly pathKey: string | undefined;
  readonly pointed: Pointed | undefined;
  readonly onPoint: (pointed: Pointed | undefined) => void;
}

const LAYERS = { frame: 0, line: 1, path: 2, node: 4, callout: 5 } as const;

/** @param show - pans to a box that has received the keyboard's focus */
export function flowNodes(
  { orphans, scene, focus, onFocus, marks }: MapProps,
  { boxes }: MapLayout,
  callouts: PlacedPath["callouts"] | undefined,
  show: (box: Box) => void,
): (PlaceNode | FrameNode)[] {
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
      callout: callouts?.get(id),
      hasPath: marks !== undefined,
      orphans: kind === "machine" ? orphans?.get(name) : undefined,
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

export function flowEdges(
  { scene, marks, pointed, onPoint }: MapProps,
  layout: MapLayout,
): LineEdge[] {
  return scene.lines.flatMap((line): LineEdge[] => {
    const { id, from, to, arrows } = line;
    const route = layout.routes.get(id);
    if (route === undefined) return [];
    const isLit = arrows.some((arrow) => marks?.arrows.has(arrow.id));
    return [
      {
        id,
        type: "line",
        source: from,
        target: to,
        zIndex: isLit ? LAYERS.path : LAYERS.line,
        ariaLabel:
          line.process?.description ??
          `${mapNodeName(from)} ${arrows.length > 1 ? "to and from" : "to"} ${mapNodeName(to)}`,
        data: { line, route, marks, pointed, onPoint: isLit ? onPoint : undefined },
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
