"use client";
import { MINIMAP_STYLE, READ_ONLY_FLOW } from "@/ui/flow-props.ts";
import "@xyflow/react/dist/base.css";
import { MiniMap, ReactFlow, useReactFlow, useStore } from "@xyflow/react";
import { useEffect, useMemo, useState } from "react";
import type { Box } from "@/lib/geometry.ts";
import { useKeys } from "@/lib/keys/use-keys.ts";
import {
  fittingViewport,
  minimapCorner,
  minimapSize,
  overflows,
  type Place,
  showingViewport,
} from "@/lib/viewport.ts";
import { ZoomBar } from "@/ui/zoom-bar.tsx";
import { TEXT_PX } from "../layout/layout-map.ts";
import type { MapLayout } from "../layout/map-layout.ts";
import { flowEdges, flowNodes, type MapProps } from "./flow-elements.ts";
import { MapEdge } from "./map-edge.tsx";
import { MapLegend } from "./map-legend.tsx";
import { type FrameNode, MapFrameView, MapNodeView, type PlaceNode } from "./map-node.tsx";

const NODE_TYPES = { place: MapNodeView, frame: MapFrameView };
const EDGE_TYPES = { line: MapEdge };
const ZOOM_MIN = 0.05;
/** The zoom at which names are 11 px high, rounded up. */
const OPENING_ZOOM_MIN = Math.ceil(1100 / TEXT_PX) / 100;

type Framing = "readable" | "whole" | "manual";

/** The map as React Flow nodes and edges. It opens whole if its names are then readable, and otherwise with a minimap. */
export function MapCanvas(props: MapProps & { readonly layouts: readonly [MapLayout, MapLayout] }) {
  const flow = useReactFlow();
  const clientWidth = useStore(({ width }) => width);
  const clientHeight = useStore(({ height }) => height);
  const place = useMemo(() => ({ clientWidth, clientHeight }), [clientWidth, clientHeight]);
  const layout = chooseLayout(props.layouts, place);
  const isCut = useStore(
    ({ transform }) => clientWidth > 0 && overflows(layout, place, transform[2]),
  );
  // The user's own framing lasts until they look at another part of the map.
  const part = JSON.stringify([props.focus, props.marks !== undefined]);
  const [chosen, setChosen] = useState<{ readonly part: string; readonly framing: Framing }>();
  if (chosen !== undefined && chosen.part !== part) setChosen(undefined);
  const framing = chosen?.framing ?? "readable";
  const frame = (next: Framing, move?: () => unknown) => (): void => {
    if (next !== framing) setChosen({ part, framing: next });
    move?.();
  };
  const centre = centreOf(props, layout);
  useEffect(() => {
    if (framing === "manual") return;
    void flow.setViewport(
      fittingViewport(layout, place, framing === "whole" ? ZOOM_MIN : OPENING_ZOOM_MIN, centre),
    );
  }, [flow, layout, place, framing, centre]);
  const onMoved = frame("manual");
  const zoomIn = frame("manual", flow.zoomIn);
  const zoomOut = frame("manual", flow.zoomOut);
  const fit = frame("whole");
  useKeys([
    { keys: "+", label: "zoom in", group: "Map", run: zoomIn },
    { keys: "=", label: "zoom in", group: "Map", run: zoomIn },
    { keys: "-", label: "zoom out", group: "Map", run: zoomOut },
    { keys: "0", label: "fit the map", group: "Map", run: fit },
  ]);
  const show = (box: Box): void =>
    void flow.setViewport(showingViewport(box, place, flow.getViewport()));
  return (
    <>
      <div className="relative min-h-0 flex-1">
        <ReactFlow
          {...READ_ONLY_FLOW}
          className="absolute! inset-0 [--xy-background-color:transparent]"
          aria-label="Choreography map"
          nodes={flowNodes(props, layout, show)}
          edges={flowEdges(props, layout)}
          nodeTypes={NODE_TYPES}
          edgeTypes={EDGE_TYPES}
          zIndexMode="manual"
          minZoom={ZOOM_MIN}
          onMove={(event) => event && onMoved()}
        >
          {isCut && (
            <div className="contents" onPointerDownCapture={onMoved}>
              <MiniMap
                pannable
                position={minimapCorner(
                  layout,
                  place,
                  [...layout.boxes.values()],
                  centre,
                  calloutsOf(props, layout),
                  OPENING_ZOOM_MIN,
                )}
                ariaLabel="Minimap"
                {...MINIMAP_STYLE}
                style={minimapSize(layout, place)}
                nodeColor={minimapColour}
              />
            </div>
          )}
        </ReactFlow>
      </div>
      <ZoomBar onZoomOut={zoomOut} onZoomIn={zoomIn} onFit={fit}>
        <MapLegend {...props} />
      </ZoomBar>
    </>
  );
}

/** Left to right wherever that is readable, so that the map keeps its shape when a panel opens. */
function chooseLayout(layouts: readonly [MapLayout, MapLayout], place: Place): MapLayout {
  return layouts.find((one) => !overflows(one, place, OPENING_ZOOM_MIN)) ?? layouts[0];
}

/** What stays in sight if the map does not fit: the selected node, the subject's position or the node with most lines. */
function centreOf({ scene, focus, marks }: MapProps, { boxes }: MapLayout): Box | undefined {
  const degree = new Map<string, number>();
  for (const id of scene.lines.flatMap(({ from, to }) => [from, to]))
    degree.set(id, (degree.get(id) ?? 0) + 1);
  const [busiest] = [...degree].sort(([, one], [, other]) => other - one);
  const stop = scene.nodes.find(({ id }) => marks?.nodes.get(id)?.isCallout);
  return boxes.get(focus.at ?? stop?.id ?? busiest?.[0] ?? "");
}

/** The areas of the nodes that have a callout, which extends below its node and to both sides. */
function calloutsOf({ marks }: MapProps, { boxes }: MapLayout): Box[] {
  return [...boxes]
    .filter(([id]) => marks?.nodes.get(id)?.isCallout)
    .map(([, { x, y, width, height }]) => ({
      x: x - 28,
      y,
      width: width + 56,
      height: height + 16,
    }));
}

function minimapColour(node: PlaceNode | FrameNode): string {
  if (node.type === "frame") return "var(--surface-3)";
  const { hasPath, mark } = node.data;
  if (hasPath ? mark?.tone === "red" : node.data.node.openLetters > 0) return "var(--red)";
  return mark ? "var(--blue)" : "var(--line-control)";
}
