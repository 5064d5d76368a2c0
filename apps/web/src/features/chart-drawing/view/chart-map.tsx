"use client";

import { Panel, type ReactFlowState, useReactFlow, useStore } from "@xyflow/react";
import { memo, type PointerEvent, useEffect, useMemo, useRef } from "react";
import { minimapCorner, minimapSize } from "@/lib/viewport.ts";
import type { ChartLayout } from "../layout/chart-layout.ts";
import type { ChartMarks } from "../marks/chart-marks.ts";
import { centredOn, mapShapes, outOfSight } from "./map-shapes.ts";
import { openingFocus } from "./opening-focus.ts";

/** A turn of the wheel by this many pixels doubles the zoom or halves it. */
const WHEEL_PX = 300;

/** All of a large chart in a corner of it, with what is in sight: a press or a drag looks there, the wheel zooms. */
export function ChartMap(props: {
  readonly layout: ChartLayout;
  readonly marks: ChartMarks;
  /** Somebody has chosen what to look at. */
  readonly onMoved: () => void;
}) {
  const { layout, marks, onMoved } = props;
  const map = useRef<SVGSVGElement>(null);
  const { getZoom, setViewport, zoomTo } = useReactFlow();
  const place = usePlace();
  const { clientWidth, clientHeight } = place;
  const corner = useMemo(() => {
    const boxes = [
      ...layout.nodes.filter(({ isContainer }) => !isContainer).map(({ box }) => box),
      ...layout.edges.flatMap(({ label }) => label?.box ?? []),
    ];
    return minimapCorner(layout, { clientWidth, clientHeight }, boxes, openingFocus(layout, marks));
  }, [layout, marks, clientWidth, clientHeight]);
  const look = (event: PointerEvent<SVGSVGElement>) => {
    const matrix = map.current?.getScreenCTM();
    if (event.buttons !== 1 || !matrix) return;
    const at = new DOMPoint(event.clientX, event.clientY).matrixTransform(matrix.inverse());
    onMoved();
    void setViewport(centredOn(at, place, getZoom()));
  };
  useEffect(() => {
    const element = map.current;
    if (!element) return;
    const zoom = (event: WheelEvent) => {
      event.preventDefault(); // the page would scroll as well
      onMoved();
      void zoomTo(getZoom() * 2 ** (-event.deltaY / WHEEL_PX));
    };
    element.addEventListener("wheel", zoom, { passive: false });
    return () => element.removeEventListener("wheel", zoom);
  }, [getZoom, zoomTo, onMoved]);
  return (
    <Panel position={corner} className="m-2! rounded-2 bg-surface p-1 shadow-2">
      <svg
        ref={map}
        {...minimapSize(layout, place)}
        viewBox={`0 0 ${layout.width} ${layout.height}`}
        role="img"
        aria-label="Map of the chart"
        className="nopan nowheel block cursor-pointer touch-none"
        onPointerDown={(event) => {
          event.currentTarget.setPointerCapture(event.pointerId);
          look(event);
        }}
        onPointerMove={look}
      >
        <MapStates layout={layout} marks={marks} />
        <OutOfSight layout={layout} />
      </svg>
    </Panel>
  );
}

const MapStates = memo(function MapStates(props: {
  readonly layout: ChartLayout;
  readonly marks: ChartMarks;
}) {
  return mapShapes(props.layout, props.marks).map(({ colour, path }) => (
    <path key={colour} d={path} fill={colour} />
  ));
});

function OutOfSight({ layout }: { readonly layout: ChartLayout }) {
  const [x, y, zoom] = useStore(transformOf);
  return (
    <path
      d={outOfSight(layout, usePlace(), { x, y, zoom })}
      fill="color-mix(in srgb, var(--bg) 70%, transparent)"
      fillRule="evenodd"
      stroke="var(--line-control)"
      vectorEffect="non-scaling-stroke"
    />
  );
}

function usePlace() {
  return { clientWidth: useStore(widthOf), clientHeight: useStore(heightOf) };
}

const transformOf = ({ transform }: ReactFlowState) => transform;
const widthOf = ({ width }: ReactFlowState) => width;
const heightOf = ({ height }: ReactFlowState) => height;
