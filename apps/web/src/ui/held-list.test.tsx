import { act, cleanup, fireEvent, render, screen } from "@testing-library/react";
import { afterEach, describe, expect, it } from "vitest";
import { useHeldList } from "../lib/use-held-list.ts";
import { HeldList } from "./held-list.tsx";

/** Rows are written as words whose first letter is the id: `a2` is row `a` with other contents. */
interface Read {
  readonly rows: string;
  readonly hasMore?: boolean;
  readonly selected?: string;
  readonly isCached?: boolean;
}

function List({ rows: data, hasMore = false, selected, isCached }: Read) {
  const { rows, hold } = useHeldList(
    { data, isPlaceholderData: false, isFetchedAfterMount: !isCached },
    {
      rowsOf: (text) => text.split(" "),
      idOf: (row) => row.charAt(0),
      hasMore: () => hasMore,
      isSelected: (id) => id === selected,
    },
  );
  return (
    <HeldList hold={hold}>
      <ul>
        {rows.map((row) => (
          <li key={row[0]} data-row={row[0]}>
            <a href="#row">{row}</a>
          </li>
        ))}
      </ul>
    </HeldList>
  );
}

function draw(first: Read): (next: Read) => void {
  const { rerender } = render(<List {...first} />);
  return (next) => rerender(<List {...first} isCached={false} {...next} />);
}

const shown = (): string =>
  screen
    .getAllByRole("listitem")
    .map((row) => (row.hasAttribute("data-removed") ? `-${row.textContent}` : row.textContent))
    .join(" ");
const offer = (): string | undefined => screen.queryByRole("button")?.textContent;
const point = (): boolean => fireEvent.pointerEnter(screen.getByRole("list"));

afterEach(cleanup);

describe("useHeldList with HeldList", () => {
  it("does not add or move rows until the pointer leaves the list, but still updates their contents", () => {
    const read = draw({ rows: "b a" });
    read({ rows: "c b a" });
    expect([shown(), offer()]).toEqual(["c b a", undefined]);
    point();
    read({ rows: "e d a2 c b" });
    expect([shown(), offer()]).toEqual(["c b a2", "2 new"]);
    fireEvent.pointerLeave(screen.getByRole("list"));
    expect([shown(), offer()]).toEqual(["e d a2 c b", undefined]);
  });

  it("does not add or move rows while the list has focus, even after the user clicks to show earlier changes", () => {
    const read = draw({ rows: "b a" });
    act(() => screen.getByText("a").focus());
    read({ rows: "c a" });
    expect([shown(), offer()]).toEqual(["-b a", "1 new, 1 removed"]);
    fireEvent.click(screen.getByRole("button"));
    read({ rows: "d c a" });
    expect([shown(), offer()]).toEqual(["c a", "1 new"]);
    act(() => (document.activeElement as HTMLElement).blur());
    expect(shown()).toBe("d c a");
  });

  it("keeps a selected row in view when new rows push it off the page", () => {
    const read = draw({ rows: "c b a", hasMore: true, selected: "a" });
    read({ rows: "f e d" });
    expect([shown(), offer()]).toEqual(["c b a", "≥ 3 new"]);
    fireEvent.click(screen.getByRole("button"));
    expect([shown(), offer()]).toEqual(["f e d a", undefined]);
  });

  it("marks a deleted row as removed, but not a row that was pushed to the next page", () => {
    const read = draw({ rows: "d c b a", hasMore: true });
    point();
    read({ rows: "f e d b" });
    expect(shown()).toBe("d -c b a");
  });

  it("replaces cached rows and rows from a previous filter immediately, even under the pointer", () => {
    const read = draw({ rows: "b a", isCached: true });
    point();
    read({ rows: "c b" });
    expect(shown()).toBe("c b");
    read({ rows: "y x", isCached: true });
    read({ rows: "z y" });
    expect([shown(), offer()]).toEqual(["z y", undefined]);
  });
});
