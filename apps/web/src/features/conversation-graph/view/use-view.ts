"use client";

import { type RefObject, useEffect, useState } from "react";
import { type Box, overlap } from "../../../lib/geometry.ts";

/** Items up to this many pixels outside the viewport are still rendered, so that they do not pop in while scrolling. */
const MARGIN = 400;
/** The scroll position is rounded to this step, to avoid a render for every pixel. */
const SCROLL_STEP = 120;

/**
 * The visible part of the drawing, in drawing coordinates. `undefined` until it is measured, in which case everything
 * is rendered.
 */
export function useView(scroller: RefObject<HTMLElement | null>, zoom: number): Box | undefined {
  const [view, setView] = useState<Box>();
  useEffect(() => {
    const place = scroller.current;
    if (!place) return;
    const measure = () => {
      const roundToStep = (value: number) => Math.round(value / SCROLL_STEP) * SCROLL_STEP;
      const next = {
        x: roundToStep(place.scrollLeft) / zoom,
        y: roundToStep(place.scrollTop) / zoom,
        width: place.clientWidth / zoom,
        height: place.clientHeight / zoom,
      };
      setView((old) =>
        old &&
        old.x === next.x &&
        old.y === next.y &&
        old.width === next.width &&
        old.height === next.height
          ? old
          : next,
      );
    };
    measure();
    const observer = new ResizeObserver(measure);
    observer.observe(place);
    place.addEventListener("scroll", measure, { passive: true });
    return () => {
      observer.disconnect();
      place.removeEventListener("scroll", measure);
    };
  }, [scroller, zoom]);
  return view;
}

/** Whether a box is in or near the viewport. */
export function isInView(box: Box, view: Box | undefined): boolean {
  return view === undefined || overlap(box, view, MARGIN);
}
