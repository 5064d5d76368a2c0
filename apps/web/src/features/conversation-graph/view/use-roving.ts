"use client";

import { type KeyboardEvent, type RefObject, useState } from "react";
import type { Drawing } from "../layout/draw-conversation.ts";
import { type MoveKey, nextBox, nextRow } from "../layout/next-box.ts";

const MOVES: ReadonlySet<string> = new Set(["ArrowLeft", "ArrowRight", "ArrowUp", "ArrowDown"]);

/** A roving tabindex: one box is in the tab order, and arrow keys move between boxes. */
export interface Roving {
  /** The id of the box that is the tab stop. */
  readonly inTabOrder: string | undefined;
  readonly onFocus: (id: string) => void;
  readonly onKeyDown: (event: KeyboardEvent) => void;
}

/**
 * Moves the focus between boxes. Only boxes near the viewport are rendered, so the target is focused after the next
 * render.
 */
export function useRoving(
  scroller: RefObject<HTMLDivElement | null>,
  { items, layout }: Drawing,
  selected: string | undefined,
): Roving {
  const [focused, setFocused] = useState<string>();
  const isThere = focused !== undefined && items.some(({ id }) => id === focused);
  return {
    inTabOrder: isThere ? focused : (selected ?? items[0]?.id),
    onFocus: setFocused,
    onKeyDown: (event) => {
      const from = event.target instanceof HTMLElement ? event.target.dataset.box : undefined;
      if (from === undefined || !MOVES.has(event.key)) return;
      if (event.altKey || event.metaKey || event.ctrlKey) return; // leave browser shortcuts such as Back alone
      const key = event.key as MoveKey;
      const next =
        layout.view === "graph" ? nextBox(layout, from, key) : nextRow(layout.rows, from, key);
      if (next === undefined) return;
      event.preventDefault();
      setFocused(next);
      requestAnimationFrame(() => focusBox(scroller.current, next));
    },
  };
}

function focusBox(root: HTMLElement | null, id: string) {
  const box = boxIn(root, id);
  box?.focus({ preventScroll: true });
  box?.scrollIntoView({ block: "nearest", inline: "nearest" });
}

export function boxIn(root: HTMLElement | null, id: string): HTMLElement | null | undefined {
  return root?.querySelector<HTMLElement>(`[data-box="${CSS.escape(id)}"]`);
}
