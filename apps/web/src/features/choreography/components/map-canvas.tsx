"use client";
import { MINIMAP_STYLE, READ_ONLY_FLOW } from "@/ui/flow-props.ts";
import "@xyflow/react/dist/base.css";
import { MiniMap, Panel, ReactFlow, useReactFlow, useStore } from "@xyflow/react";
import { useEffect, useMemo, useState } from "react";
import type { Box } from "@/lib/geometry.ts";
import { useKeys } from "@/lib/keys/use-keys.ts";
import {
  bestFitting,
  fittingViewport,
  minimapCorner,
  minimapSize,
  overflows,
  showingViewport,
} from "@/lib/viewport.ts";
import { IconButton } from "@/ui/button.tsx";
import { type ChoreographyView, orphansOf } from "../choreography.ts";
import type { MapLayout } from "../layout/map-layout.ts";
import { type BundleEdge, MapEdge } from "./map-edge.tsx";
import { type MapFlowNode, MapNodeView } from "./map-node.tsx";

const NODE_TYPES = { place: MapNodeView };
const EDGE_TYPES = { bundle: MapEdge };
const ZOOM_MIN = 0.15;

export interface MapProps {
  readonly data: ChoreographyView;
  readonly selected: string | undefined;
  readonly onSelect: (id: string | undefined) => void;
}

/** The map as React Flow nodes and edges. It opens whole, and has a minimap once the user has zoomed in. */
export function MapCanvas(props: MapProps & { readonly layouts: readonly [MapLayout, MapLayout] }) {
  const { data, layouts, selected, onSelect } = props;
  const flow = useReactFlow();
  const clientWidth = useStore(({ width }) => width);
  const clientHeight = useStore(({ height }) => height);
  const place = useMemo(() => ({ clientWidth, clientHeight }), [clientWidth, clientHeight]);
  const layout = bestFitting(layouts, place);
  const isCut = useStore(
    ({ transform }) => clientWidth > 0 && overflows(layout, place, transform[2]),
  );
  // False once the user has panned or zoomed.
  const [isFitted, setIsFitted] = useState(true);
  const focus = focusOf(layout, selected);
  useEffect(() => {
    if (isFitted) void flow.setViewport(fittingViewport(layout, place, ZOOM_MIN, focus));
  }, [flow, layout, place, isFitted, focus]);
  const byHand = (move: () => unknown) => () => {
    setIsFitted(false);
    move();
  };
  const zoomIn = byHand(flow.zoomIn);
  const zoomOut = byHand(flow.zoomOut);
  const fit = () => setIsFitted(true);
  useKeys([
    { keys: "+", label: "zoom in", group: "Map", run: zoomIn },
    { keys: "=", label: "zoom in", group: "Map", run: zoomIn },
    { keys: "-", label: "zoom out", group: "Map", run: zoomOut },
    { keys: "0", label: "fit the map", group: "Map", run: fit },
  ]);

  const edges = edgesOf(layout, selected);
  const near = new Set(
    edges.flatMap((edge) => (edge.data?.isTouched ? [edge.source, edge.target] : [])),
  );
  const orphans = orphansOf(data);
  const nodes = layout.nodes.map(({ node, box }): MapFlowNode => {
    const { x, y, ...size } = box;
    const isSelected = node.id === selected;
    return {
      id: node.id,
      type: "place",
      position: { x, y },
      ...size,
      measured: size, // without `measured`, React Flow drops the edges of an updated node until it has measured the node again
      data: {
        node,
        box,
        isSelected,
        isFaint: selected !== undefined && !isSelected && !near.has(node.id),
        orphans: node.kind === "machine" ? orphans.get(node.name) : undefined,
        onSelect: () => onSelect(isSelected ? undefined : node.id),
        onFocus: byHand(() => flow.setViewport(showingViewport(box, place, flow.getViewport()))),
      },
    };
  });
  return (
    <div className="relative min-h-0 flex-1">
      <ReactFlow
        {...READ_ONLY_FLOW}
        className="absolute! inset-0 [--xy-background-color:transparent]"
        aria-label="Choreography map"
        nodes={nodes}
        edges={edges}
        nodeTypes={NODE_TYPES}
        edgeTypes={EDGE_TYPES}
        minZoom={ZOOM_MIN}
        onMove={(event) => event && setIsFitted(false)}
      >
        {isCut && (
          <div className="contents" onPointerDownCapture={() => setIsFitted(false)}>
            <MiniMap<MapFlowNode>
              pannable
              position={minimapCorner(
                layout,
                place,
                layout.nodes.map(({ box }) => box),
                focus,
              )}
              ariaLabel="Minimap"
              {...MINIMAP_STYLE}
              style={minimapSize(layout, place)}
              nodeColor={(node) =>
                node.data.node.openLetters > 0 ? "var(--red)" : "var(--line-control)"
              }
            />
          </div>
        )}
        <Panel position="bottom-left" className="m-2! flex rounded-2 bg-surface shadow-2">
          <IconButton glyph="minus" label="Zoom out" onClick={zoomOut} />
          <IconButton glyph="plus" label="Zoom in" onClick={zoomIn} />
          <IconButton glyph="fit" label="Fit" onClick={fit} />
        </Panel>
      </ReactFlow>
    </div>
  );
}

function edgesOf({ bundles, nodes }: MapLayout, selected: string | undefined): BundleEdge[] {
  const names = new Map(nodes.map(({ node }) => [node.id, node.name]));
  return bundles.map((placed) => {
    const { id, from: source, to: target } = placed.bundle;
    const isTouched = source === selected || target === selected;
    const data = { placed, isTouched, isFaint: selected !== undefined && !isTouched };
    return {
      id,
      type: "bundle",
      source,
      target,
      ariaLabel: `${names.get(source)} to ${names.get(target)}`,
      data,
    };
  });
}

/**
 * The box to focus on: the selected node, or else the node with the most connections. Traffic does not affect the
 * choice, so the map stays still.
 */
function focusOf({ nodes, bundles }: MapLayout, selected: string | undefined): Box | undefined {
  const degree = new Map<string, number>();
  for (const id of bundles.flatMap(({ bundle }) => [bundle.from, bundle.to]))
    degree.set(id, (degree.get(id) ?? 0) + 1);
  const rank = (id: string) => (id === selected ? Number.MAX_SAFE_INTEGER : (degree.get(id) ?? 0));
  return nodes.toSorted((one, other) => rank(other.node.id) - rank(one.node.id))[0]?.box;
}
