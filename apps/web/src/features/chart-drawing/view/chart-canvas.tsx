"use client";

import {
  ConnectionMode,
  MiniMap,
  ReactFlow,
  useReactFlow,
  useStore,
  useStoreApi,
  ViewportPortal,
} from "@xyflow/react";
import {
  type KeyboardEvent,
  type ReactNode,
  startTransition,
  useCallback,
  useEffect,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
} from "react";
import {
  bestFitting,
  fittingViewport,
  minimapCorner,
  minimapSize,
  overflows,
  type Place,
  showingViewport,
} from "@/lib/viewport.ts";
import { MINIMAP_STYLE, READ_ONLY_FLOW } from "@/ui/flow-props.ts";
import { cx } from "../../../lib/cx.ts";
import { useKeys } from "../../../lib/keys/use-keys.ts";
import { ZoomBar } from "../../../ui/zoom-bar.tsx";
import type { ChartLayout } from "../layout/chart-layout.ts";
import type { ChartMarks } from "../marks/chart-marks.ts";
import { ArrowEdge } from "./arrow-edge.tsx";
import { CHART_FIT_MAX, canvasStyle } from "./canvas-size.ts";
import type { ChartDrawingProps } from "./chart-drawing-props.ts";
import { flowEdges, flowNodes, mapColour } from "./flow-elements.ts";
import { type MoveKey, neighbourOf, nestedOf } from "./neighbour-of.ts";
import { failedStepOf, openingFocus } from "./opening-focus.ts";
import { PlacedState } from "./placed-state.tsx";
import { Tokens } from "./tokens.tsx";

const ZOOM_MIN = 0.15;
const ZOOM_MAX = 2;

interface CanvasProps extends ChartDrawingProps {
  readonly layout: ChartLayout;
  readonly marks: ChartMarks;
  /** The legend. */
  readonly children?: ReactNode;
}

const NODE_TYPES = { state: PlacedState } as const;
const EDGE_TYPES = { arrow: ArrowEdge } as const;

export function ChartCanvas(props: CanvasProps) {
  const { marks, selected, onSelect, keys = true } = props;
  const layout = useFittingLayout(props.layout);
  const wrapper = useRef<HTMLDivElement>(null);
  const { fit, fitFirst, show, zoomIn, zoomOut, onMoved } = useViewport(
    layout,
    marks,
    wrapper,
    selected,
  );
  const isSelectable = onSelect !== undefined;
  const [focused, setFocused] = useState<string>();
  const nodes = useMemo(
    () => flowNodes(layout, marks, { selected, focused, isSelectable }),
    [layout, marks, selected, focused, isSelectable],
  );
  const edges = useMemo(() => flowEdges(layout, marks), [layout, marks]);
  const isFirstFrame = useFirstFrame(layout.nodes.length > FIRST_FRAME_STATES_MAX);
  const move = useArrowKeyNavigation(layout, show, wrapper);
  useEffect(() => {
    if (selected !== undefined) show(selected); // also pans to a state that was selected by a link
  }, [selected, show]);
  return (
    <>
      {/* biome-ignore lint/a11y/useSemanticElements: a fieldset groups form controls, not the states of a chart */}
      <div
        ref={wrapper}
        className={cx(
          "chart-drawing relative",
          props.ownHeight ? "w-full max-narrow:min-h-100!" : "min-h-40 flex-1",
        )}
        style={props.ownHeight ? canvasStyle(props.layout) : undefined}
        data-width={layout.width}
        data-height={layout.height}
        onKeyDown={move}
        onFocus={({ target }) => setFocused((before) => target.dataset.state ?? before)}
        onClick={({ target }) => {
          const path = target instanceof HTMLElement ? target.dataset.state : undefined;
          if (path !== undefined) onSelect?.(path);
        }}
        role="group"
        aria-roledescription="chart"
        aria-label={`Chart ${layout.id}`}
      >
        <ReactFlow
          {...READ_ONLY_FLOW}
          className="absolute! inset-0"
          nodes={nodes}
          edges={edges}
          nodeTypes={NODE_TYPES}
          edgeTypes={EDGE_TYPES}
          connectionMode={ConnectionMode.Loose}
          onlyRenderVisibleElements={isFirstFrame}
          zIndexMode="manual"
          deleteKeyCode={null}
          preventScrolling={false}
          minZoom={ZOOM_MIN}
          maxZoom={ZOOM_MAX}
          onMoveStart={(event) => event && onMoved()}
        >
          <ViewportPortal>
            <Tokens layout={layout} marks={marks} />
            <OnMount run={fitFirst} />
          </ViewportPortal>
          <ChartMinimap layout={layout} marks={marks} onMoved={onMoved} />
        </ReactFlow>
        {keys && <ZoomKeys fit={fit} zoomIn={zoomIn} zoomOut={zoomOut} />}
      </div>
      <ZoomBar onZoomOut={zoomOut} onZoomIn={zoomIn} onFit={fit}>
        {props.children}
      </ZoomBar>
    </>
  );
}

/**
 * Charts with more states than this render only their visible states in the first frame, so that it appears
 * quickly. The other states are rendered afterwards, since keyboard navigation and exports need them.
 */
const FIRST_FRAME_STATES_MAX = 60;

/** Whether the first frame has not been painted yet. Always false unless `isNeeded`. */
function useFirstFrame(isNeeded: boolean): boolean {
  const [isFirst, setIsFirst] = useState(isNeeded);
  useEffect(() => {
    let frame = requestAnimationFrame(() => {
      frame = requestAnimationFrame(() => startTransition(() => setIsFirst(false)));
    });
    return () => cancelAnimationFrame(frame);
  }, []);
  return isFirst;
}

/** Shows a minimap while the chart overflows its canvas, in the corner where it covers the least. */
function ChartMinimap(
  props: Pick<CanvasProps, "layout" | "marks"> & { readonly onMoved: () => void },
) {
  const { layout, marks, onMoved } = props;
  const place = {
    clientWidth: useStore(({ width }) => width),
    clientHeight: useStore(({ height }) => height),
  };
  const isCut = useStore(
    ({ width, transform }) => width > 0 && overflows(layout, place, transform[2]),
  );
  if (!isCut) return null;
  const boxes = [
    ...layout.nodes.filter(({ isContainer }) => !isContainer).map(({ box }) => box),
    ...layout.edges.flatMap(({ label }) => label?.box ?? []),
  ];
  return (
    <div className="contents" onPointerDownCapture={onMoved} onWheelCapture={onMoved}>
      <MiniMap
        pannable
        zoomable
        ariaLabel="Map of the chart"
        position={minimapCorner(layout, place, boxes, openingFocus(layout, marks))}
        {...MINIMAP_STYLE}
        style={minimapSize(layout, place)}
        nodeColor={mapColour}
      />
    </div>
  );
}

/**
 * Picks the orientation that fits the canvas best. It is recomputed only when the width changes, so opening a state's
 * details does not rotate the chart.
 */
function useFittingLayout(layout: ChartLayout): ChartLayout {
  const store = useStoreApi();
  const clientWidth = useStore(({ width }) => width);
  return useMemo(
    () =>
      layout.vertical
        ? bestFitting([layout, layout.vertical], {
            clientWidth,
            clientHeight: store.getState().height,
          })
        : layout,
    [layout, clientWidth, store],
  );
}

/** Calls `run` after the states are mounted, but before the browser first lays them out and paints them. */
function OnMount({ run }: { readonly run: () => void }) {
  useLayoutEffect(run, [run]);
  return null;
}

function ZoomKeys(props: {
  readonly fit: () => void;
  readonly zoomIn: () => void;
  readonly zoomOut: () => void;
}) {
  const zoom = (keys: string, label: string, run: () => void) => ({
    keys,
    label,
    group: "Chart",
    run: () => run(),
  });
  useKeys([
    zoom("+", "zoom in", props.zoomIn),
    zoom("=", "zoom in", props.zoomIn),
    zoom("-", "zoom out", props.zoomOut),
    zoom("0", "fit the chart", props.fit),
  ]);
  return null;
}

/** Fits the chart to its canvas, and refits it on resize until the user pans or zooms. */
function useViewport(
  layout: ChartLayout,
  marks: ChartMarks,
  wrapper: React.RefObject<HTMLDivElement | null>,
  selected: string | undefined,
) {
  const { setViewport, getViewport, zoomIn, zoomOut } = useReactFlow();
  const store = useStoreApi();
  const latestMarks = useRef(marks);
  latestMarks.current = marks;
  const latestSelected = useRef(selected);
  latestSelected.current = selected;
  const wasMoved = useRef(false);

  const fitIn = useCallback(
    (place: Place) => {
      const focused = openingFocus(layout, latestMarks.current, latestSelected.current);
      void setViewport(fittingViewport(layout, place, ZOOM_MIN, focused, CHART_FIT_MAX));
    },
    [setViewport, layout],
  );
  const fit = useCallback(() => wrapper.current && fitIn(wrapper.current), [fitIn, wrapper]);
  const fitFirst = useCallback(() => {
    // Use the size that React Flow measured while it was empty. Measuring now would force a browser layout of the whole
    // chart at a zoom that is about to change.
    const { width, height } = store.getState();
    if (!wasMoved.current) fitIn({ clientWidth: width, clientHeight: height });
  }, [fitIn, store]);
  const show = useCallback(
    (path: string) => {
      const node = layout.nodes.find((one) => one.path === path);
      const box = wrapper.current;
      if (node && box) void setViewport(showingViewport(node.box, box, getViewport()));
    },
    [layout, getViewport, setViewport, wrapper],
  );
  useEffect(() => {
    const box = wrapper.current;
    if (!box) return;
    const observer = new ResizeObserver(() => wasMoved.current || fit());
    observer.observe(box);
    return () => observer.disconnect();
  }, [fit, wrapper]);
  // Pan to follow the active state's token, live or as the step slider moves, until the user pans. After a failure,
  // show the failed step instead.
  const token = failedStepOf(layout, marks) ?? marks.tokens[0];
  useEffect(() => {
    if (token !== undefined && latestSelected.current === undefined && !wasMoved.current)
      show(token);
  }, [token, show]);
  const onMoved = useCallback(() => {
    wasMoved.current = true;
  }, []);
  /** React Flow reports only pointer moves, so record zooming by button or key here. */
  const manually = (move: () => unknown) => () => {
    onMoved();
    move();
  };
  const fitWhole = () => {
    wasMoved.current = false;

    fit();
  };
  return {
    fit: fitWhole,
    fitFirst,
    show,
    zoomIn: manually(zoomIn),
    zoomOut: manually(zoomOut),
    onMoved,
  } as const;
}

const MOVES = new Set(["ArrowLeft", "ArrowRight", "ArrowUp", "ArrowDown"]);

/** Arrow keys move the focus between states along transitions. With Shift, they move out of or into a container. */
function useArrowKeyNavigation(
  layout: ChartLayout,
  show: (path: string) => void,
  wrapper: React.RefObject<HTMLDivElement | null>,
) {
  return (event: KeyboardEvent) => {
    if (!MOVES.has(event.key) || !(event.target instanceof HTMLElement)) return;
    if (event.altKey || event.metaKey || event.ctrlKey) return; // leave browser shortcuts such as Back alone
    const path = event.target.dataset.state;
    if (path === undefined) return;
    const turn = event.shiftKey ? nestedOf : neighbourOf;
    const next = turn(layout, path, event.key as MoveKey);
    if (next === undefined) return;
    event.preventDefault();
    show(next);
    wrapper.current
      ?.querySelector<HTMLElement>(`[data-state="${CSS.escape(next)}"]`)
      ?.focus({ preventScroll: true });
  };
}
