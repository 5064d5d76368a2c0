"use client";

import { type MouseEvent, type ReactNode, useEffect, useLayoutEffect, useRef } from "react";
import { cx } from "../lib/cx.ts";
import { formatKnownCount } from "../lib/format-number.ts";
import type { Hold } from "../lib/use-held-list.ts";

/**
 * Wraps the scrolling part of a list from `useHeldList`, whose rows stay in place while the user interacts with it. A
 * floating button, which does not shift the layout, applies the pending changes. Rows that no longer belong to the list
 * are found by `data-row` and struck through.
 *
 * The button straddles the list's top edge, where it covers no text. The wrapper is not positioned, because a card with
 * hidden overflow would then clip the button.
 */
export function HeldList(props: {
  readonly hold: Hold;
  readonly children: ReactNode;
  readonly className?: string;
}) {
  const { newCount, hasMoreNew, removedIds, refresh, setInUse } = props.hold;
  const ref = useRef<HTMLDivElement>(null);
  const isPointedAt = useRef(false);
  const report = (focused: EventTarget | null = document.activeElement): void =>
    setInUse(isPointedAt.current || (focused instanceof Node && !!ref.current?.contains(focused)));
  const point = (isInside: boolean) => (): void => {
    isPointedAt.current = isInside;
    report();
  };
  useLayoutEffect(() => {
    report(); // recheck the focus, because a focused element that is removed sends no blur event
    for (const row of ref.current?.querySelectorAll<HTMLElement>("[data-row]") ?? []) {
      row.toggleAttribute("data-removed", removedIds.has(row.dataset.row ?? ""));
    }
  });
  useEffect(() => () => setInUse(false), [setInUse]);
  const onRefresh = (event: MouseEvent): void => {
    if (event.detail === 0) ref.current?.focus(); // the button is about to disappear, so move a keyboard user's focus to the list
    refresh();
  };
  const changes = [
    newCount > 0 && `${formatKnownCount(newCount, hasMoreNew)} new`,
    removedIds.size > 0 && `${removedIds.size} removed`,
  ].filter(Boolean);
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: the handlers only track whether the pointer or the focus is inside the list
    <div
      ref={ref}
      tabIndex={-1}
      className={cx(
        "flex min-h-0 flex-1 flex-col outline-none **:data-removed:line-through",
        props.className,
      )}
      onPointerEnter={point(true)}
      onPointerLeave={point(false)}
      onFocus={() => report()}
      onBlur={(event) => report(event.relatedTarget)}
    >
      {changes.length > 0 && (
        <button
          type="button"
          title="The list is held still while you use it. Show the changes."
          className="absolute z-3 -mt-3.5 h-6 self-center rounded-full bg-solid px-3 text-12 font-medium whitespace-nowrap text-on-solid shadow-1 hover:opacity-90"
          onClick={onRefresh}
        >
          {changes.join(", ")}
        </button>
      )}
      {props.children}
    </div>
  );
}
