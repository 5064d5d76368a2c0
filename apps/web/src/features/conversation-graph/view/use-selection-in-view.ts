"use client";

import { type RefObject, useEffect, useRef } from "react";
import type { Drawing } from "../layout/draw-conversation.ts";
import { boxIn } from "./use-roving.ts";

const USER_INPUTS = ["wheel", "pointerdown", "keydown"] as const;

/**
 * Centres the envelope that a view opens on, and reveals each one that is selected later. Rows grow and the canvas
 * shrinks while details load, so this repeats until the user moves around.
 */
export function useSelectionInView(
  scroller: RefObject<HTMLDivElement | null>,
  selected: string | undefined,
  drawing: Drawing,
  canvasHeight: number | undefined,
): void {
  const isFollowing = useRef(true);
  const isOpening = useRef(true);
  useEffect(() => {
    const place = scroller.current;
    const stop = () => {
      isFollowing.current = false;
      isOpening.current = false;
    };
    isFollowing.current = selected !== undefined;
    for (const input of USER_INPUTS) place?.addEventListener(input, stop, { passive: true });
    return () => {
      for (const input of USER_INPUTS) place?.removeEventListener(input, stop);
    };
  }, [selected, scroller]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new drawing or height moves the box
  useEffect(() => {
    const place = scroller.current;
    const box = selected === undefined ? undefined : boxIn(place, selected);
    if (!place || !box || !isFollowing.current) return;
    if (!isOpening.current) return void box.scrollIntoView({ block: "nearest", inline: "nearest" });
    // `scrollIntoView` would also scroll the page.
    const [inner, outer] = [box.getBoundingClientRect(), place.getBoundingClientRect()];
    place.scrollTop += (inner.top + inner.bottom - outer.top - outer.bottom) / 2;
    place.scrollLeft += (inner.left + inner.right - outer.left - outer.right) / 2;
  }, [selected, scroller, drawing, canvasHeight]);
}
