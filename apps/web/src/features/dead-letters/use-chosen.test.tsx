import { act, renderHook } from "@testing-library/react";
import fc from "fast-check";
import { expect, it } from "vitest";
import { previewOf } from "./bulk-purposes.ts";
import { useChosen, withinRows } from "./use-chosen.ts";

const PAGES = [["a", "b", "c"], ["d", "e", "f"], ["g"]];
const ALL = PAGES.flat();

const click = fc.oneof(
  { weight: 5, arbitrary: fc.record({ row: fc.constantFrom(...ALL) }) },
  { weight: 2, arbitrary: fc.record({ page: fc.constantFrom(...PAGES) }) },
  { weight: 3, arbitrary: fc.constantFrom(...(["all", "all", "clear", "filter"] as const)) },
);

it("useChosen selects and submits exactly the expected dead letters after any sequence of clicks", () => {
  fc.assert(
    fc.property(fc.array(click, { maxLength: 20, size: "max" }), (clicks) => {
      let scope = "one";
      let ticked = new Set<string>();
      const { result, rerender, unmount } = renderHook(() => useChosen(scope));
      for (const one of clicks) {
        if (one === "all") {
          act(() => result.current.chooseEverything());
          ticked = new Set(ALL);
        } else if (one === "clear") {
          act(() => result.current.clear());
          ticked.clear();
        } else if (one === "filter") {
          scope = scope === "one" ? "other" : "one";
          rerender();
          ticked.clear();
        } else if ("row" in one) {
          act(() => result.current.toggle(one.row));
          if (!ticked.delete(one.row)) ticked.add(one.row);
        } else {
          act(() => result.current.togglePage(one.page));
          const change = one.page.every((id) => ticked.has(id)) ? "delete" : "add";
          for (const id of one.page) ticked[change](id);
        }
        const expected = [...ticked].sort();
        expect(ALL.filter(result.current.has)).toEqual(expected);
        // The request must name exactly the checked dead letters. selections.contract.ts proves that the server acts on
        // exactly the requested set.
        const { ids = ALL, exceptIds = [] } = previewOf("replay", {}, result.current);
        expect(ids.filter((id) => !exceptIds.includes(id)).sort()).toEqual(expected);
      }
      unmount();
    }),
  );
});

it("useChosen deselects rows that are no longer shown, but keeps 'select all matching' when the page changes", () => {
  const { result, rerender } = renderHook((cursor: string) => useChosen("filter", cursor), {
    initialProps: "one",
  });
  act(() => result.current.togglePage(["a", "b"]));
  expect([...withinRows(result.current, [{ id: "b" }, { id: "c" }]).ids]).toEqual(["b"]);
  rerender("two");
  expect(result.current.ids.size).toBe(0);
  act(() => result.current.chooseEverything());
  act(() => result.current.toggle("d"));
  rerender("three");
  expect(previewOf("replay", {}, result.current)).toEqual({ purpose: "replay", exceptIds: ["d"] });
});
