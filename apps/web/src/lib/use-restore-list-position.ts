"use client";

import { type RefObject, useEffect, useRef } from "react";

interface ListPosition {
  readonly top: number;
  readonly row: string | undefined;
}

/**
 * The scroll position and current row of each list that the user navigated away from, by page URL. Kept in memory only.
 */
const savedPositions = new Map<string, ListPosition>();

/** The URL of the latest Back or Forward navigation. Cleared once a list has restored its position. */
let cameBackTo: string | undefined;
if (typeof window !== "undefined") {
  window.addEventListener("popstate", () => {
    cameBackTo = pageUrl();
  });
}

/**
 * After Back, restore a list's scroll position and focus the row that was opened. Attach the ref to the scroll
 * container.
 *
 * @param current - the row selected by keyboard
 * @param onReturn - called with the restored row
 */
export function useRestoreListPosition(
  current: string | undefined,
  onReturn: (row: string) => void,
): RefObject<HTMLDivElement | null> {
  const ref = useRef<HTMLDivElement>(null);
  const latest = useRef(onReturn);
  latest.current = onReturn;
  // Runs after every render, because paging changes the URL without remounting the list.
  useEffect(() => {
    const list = ref.current;
    if (!list) return;
    const page = pageUrl();
    const place = savedPositions.get(page);
    if (place && cameBackTo === page) {
      cameBackTo = undefined;
      list.scrollTop = place.top;
      if (place.row !== undefined) {
        linkOf(list, place.row)?.focus({ preventScroll: true });
        latest.current(place.row);
      }
    }
    let row = current ?? place?.row;
    const keep = () => savedPositions.set(page, { top: list.scrollTop, row });
    if (current !== undefined) keep();
    const leaveBy = (event: Event) => {
      row = rowOf(event.target) ?? row;
      keep();
    };
    list.addEventListener("scroll", keep, { passive: true });
    list.addEventListener("focusin", leaveBy);
    list.addEventListener("click", leaveBy);
    return () => {
      list.removeEventListener("scroll", keep);
      list.removeEventListener("focusin", leaveBy);
      list.removeEventListener("click", leaveBy);
    };
  });
  return ref;
}

function pageUrl(): string {
  return window.location.pathname + window.location.search;
}

function rowOf(target: EventTarget | null): string | undefined {
  if (!(target instanceof Element)) return undefined;
  return target.closest("[data-row]")?.getAttribute("data-row") ?? undefined;
}

function linkOf(list: HTMLElement, row: string): HTMLElement | null {
  return list.querySelector(`[data-row="${CSS.escape(row)}"] a`);
}
