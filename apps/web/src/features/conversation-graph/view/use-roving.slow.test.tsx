import { act, cleanup, fireEvent, render, screen } from "@testing-library/react";
import { useRef } from "react";
import { afterEach, beforeAll, describe, expect, it, vi } from "vitest";
import type { Drawing } from "../layout/draw-conversation.ts";
import { useRoving } from "./use-roving.ts";

// jsdom implements neither `scrollIntoView` nor `CSS.escape`.
beforeAll(() => {
  Element.prototype.scrollIntoView = () => {};
  vi.stubGlobal("CSS", { escape: (text: string) => text });
});
afterEach(cleanup);

const DRAWING = {
  items: [{ id: "one" }, { id: "two" }],
  layout: {
    view: "sequence",
    rows: [{ item: { id: "one" } }, { item: { id: "two", cause: "one" } }],
  },
} as unknown as Drawing;

function Boxes() {
  const scroller = useRef<HTMLDivElement>(null);
  const { inTabOrder, onFocus, onKeyDown } = useRoving(scroller, DRAWING, undefined);
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: mirrors the real drawings
    <div ref={scroller} onKeyDown={onKeyDown}>
      {DRAWING.items.map(({ id }) => (
        <button
          key={id}
          type="button"
          data-box={id}
          tabIndex={id === inTabOrder ? 0 : -1}
          onFocus={() => onFocus(id)}
        >
          {id}
        </button>
      ))}
    </div>
  );
}

describe("useRoving", () => {
  it("moves the focus with arrow keys, and leaves combinations such as Alt+Left to the browser", () => {
    render(<Boxes />);
    const two = screen.getByRole("button", { name: "two" });
    act(() => two.focus());
    expect(fireEvent.keyDown(two, { key: "ArrowLeft", altKey: true })).toBe(true);
    expect(fireEvent.keyDown(two, { key: "ArrowLeft", metaKey: true })).toBe(true);
    expect(two.tabIndex).toBe(0);
    expect(fireEvent.keyDown(two, { key: "ArrowLeft" })).toBe(false);
    expect(screen.getByRole("button", { name: "one" }).tabIndex).toBe(0);
  });
});
