"use client";

import type { KeyboardEvent, RefObject } from "react";
import type { Box } from "../../../lib/geometry.ts";
import type { Drawing } from "../layout/draw-conversation.ts";
import type { GraphItem } from "../layout/fold-envelopes.ts";
import { useRoving } from "./use-roving.ts";
import { useSelectionInView } from "./use-selection-in-view.ts";
import { useView } from "./use-view.ts";

/** The props that both views share. */
export interface CanvasProps {
  readonly scroller: RefObject<HTMLDivElement | null>;
  readonly drawing: Drawing;
  readonly zoom: number;
  readonly path: ReadonlySet<string>;
  readonly selected: string | undefined;
  readonly onSelect: (id: string) => void;
  readonly onUnfold: (group: string) => void;
  /** Expands or collapses an item's descendants. */
  readonly onToggle: (item: GraphItem) => void;
}

/** An item's selection and focus state, and its callbacks. */
export interface ItemProps extends Pick<CanvasProps, "onSelect" | "onUnfold" | "onToggle"> {
  readonly onPath: boolean;
  readonly isSelected: boolean;
  readonly inTabOrder: boolean;
  readonly onFocus: (id: string) => void;
}

/** The viewport, keyboard handling and item state that both views share. */
interface Canvas {
  readonly view: Box | undefined;
  readonly onKeyDown: (event: KeyboardEvent) => void;
  /** Whether an item stays rendered outside the viewport, because it is selected or is the tab stop. */
  readonly isAlwaysRendered: (item: GraphItem) => boolean;
  readonly itemProps: (item: GraphItem) => ItemProps;
}

/** `zoom` is the drawing's CSS zoom. */
export function useCanvas(props: CanvasProps, zoom: number): Canvas {
  const { scroller, drawing, path, selected, onSelect, onUnfold, onToggle } = props;
  const view = useView(scroller, zoom);
  const { inTabOrder, onFocus, onKeyDown } = useRoving(scroller, drawing, selected);
  useSelectionInView(scroller, selected, drawing, view?.height);
  return {
    view,
    onKeyDown,
    isAlwaysRendered: ({ id }) => id === inTabOrder || id === selected,
    itemProps: ({ id }) => ({
      onPath: path.has(id),
      isSelected: id === selected,
      inTabOrder: id === inTabOrder,
      onFocus,
      onSelect,
      onUnfold,
      onToggle,
    }),
  };
}
