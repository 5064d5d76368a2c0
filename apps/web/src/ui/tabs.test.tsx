import { cleanup, fireEvent, render, screen } from "@testing-library/react";
import { afterEach, describe, expect, it, vi } from "vitest";
import { Tabs } from "./tabs.tsx";

const TABS = [
  { value: "timeline", label: "Timeline" },
  { value: "context", label: "Context" },
] as const;

afterEach(cleanup);

describe("Tabs", () => {
  it("switches tabs with arrow keys, but ignores arrows with a modifier, which the browser uses for history navigation", () => {
    const onChange = vi.fn();
    render(
      <Tabs label="Instance details" value="timeline" tabs={TABS} onChange={onChange}>
        Panel
      </Tabs>,
    );
    const tab = screen.getByRole("tab", { name: "Timeline" });
    expect(fireEvent.keyDown(tab, { key: "ArrowLeft", altKey: true })).toBe(true);
    expect(fireEvent.keyDown(tab, { key: "ArrowLeft", metaKey: true })).toBe(true);
    expect(onChange).not.toHaveBeenCalled();
    fireEvent.keyDown(tab, { key: "ArrowLeft" });
    expect(onChange).toHaveBeenCalledWith("context");
  });
});
