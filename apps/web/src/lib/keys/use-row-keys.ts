"use client";

import { useRouter } from "next/navigation";
import { useState } from "react";
import { useKeys } from "./use-keys.ts";

export interface KeyRow {
  readonly id: string;
  readonly href: string;
}

/**
 * `j` and `k` move through rows, Enter opens the current one and ⌘ Enter opens it in a new tab. Spread `rowProps(id)`
 * on each row, to highlight it and scroll it into view. Focus moves to the row's link, so the highlighted row is the
 * one that Enter opens and a screen reader announces.
 */
export function useRowKeys(rows: readonly KeyRow[]) {
  const router = useRouter();
  const [current, setCurrent] = useState<string>();
  const row = rows.find(({ id }) => id === current);
  const move = (step: 1 | -1) => {
    const at = rows.findIndex(({ id }) => id === current);
    const next = rows[Math.min(rows.length - 1, Math.max(0, at + step))];
    if (!next) return;
    setCurrent(next.id);
    const element = document.querySelector(`[data-row="${CSS.escape(next.id)}"]`);
    element?.scrollIntoView({ block: "nearest" });
    focusRow(element);
  };
  useKeys([
    { keys: "j", label: "next row", group: "Lists", run: () => move(1) },
    { keys: "k", label: "previous row", group: "Lists", run: () => move(-1) },
    ...(row
      ? [
          {
            keys: "Enter",
            label: "open the row",
            group: "Lists",
            run: () => router.push(row.href),
          },
          {
            keys: "Mod+Enter",
            label: "open the row in a new tab",
            group: "Lists",
            run: () => void window.open(row.href, "_blank", "noopener"),
          },
        ]
      : []),
  ]);
  return {
    current,
    /** Make a row the current one, as a click does. */
    select: setCurrent,
    rowProps: (id: string) => ({ "data-row": id, selected: id === current }),
  } as const;
}

/** Focus a row's link. If it has none, blur the previous row's link, which Enter would otherwise open. */
function focusRow(row: Element | null): void {
  const link = row?.querySelector<HTMLElement>("a[href]");
  const before = document.activeElement;
  if (link) link.focus({ preventScroll: true });
  else if (before instanceof HTMLElement && before.closest("[data-row]")) before.blur();
}
