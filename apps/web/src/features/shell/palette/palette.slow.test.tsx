import { cleanup, fireEvent, render, screen, waitFor } from "@testing-library/react";
import { afterEach, beforeAll, beforeEach, describe, expect, it, vi } from "vitest";
import type { PalettePins, PaletteResults, PaletteSiblings } from "../../../ui/palette-types.ts";
import { Palette } from "./palette.tsx";

const push = vi.fn();
vi.mock("next/navigation", () => ({ useRouter: () => ({ push }) }));

const RESULTS: PaletteResults = {
  found: 2,
  tookMs: 38,
  groups: [
    {
      title: "Orders",
      hasExact: true,
      items: [{ id: "o", title: "order-42", glyph: "st-done", href: "/o" }],
    },
    { title: "Envelopes", items: [{ id: "e", title: "0198-42", glyph: "send", href: "/e" }] },
  ],
};

const toggle = vi.fn();
const PINS: PalettePins = {
  groups: [
    { title: "Pinned", items: [{ id: "o", title: "order-42", glyph: "st-done", href: "/o" }] },
  ],
  isPinned: ({ id }) => (id === "/dead" ? undefined : id === "o"),
  toggle,
};
const usePins = () => PINS;

// jsdom does not implement modal dialogs.
beforeAll(() => {
  HTMLDialogElement.prototype.showModal = function show() {
    this.open = true;
  };
  HTMLDialogElement.prototype.close = function close() {
    this.open = false;
  };
  Element.prototype.scrollIntoView = () => {};
});
beforeEach(() => push.mockClear());
afterEach(cleanup);

const open = (search: (query: string) => Promise<PaletteResults>, onClose = () => {}) => {
  const places = [{ href: "/dead", label: "Dead letters", glyph: "letter", key: "d" }] as const;
  render(<Palette open onClose={onClose} search={search} places={places} />);
  return screen.getByRole("combobox", { name: "Search" });
};
const options = () => screen.getAllByRole("option").map((option) => option.textContent);

describe("Palette", () => {
  it("lists the console's pages before anything is typed", () => {
    open(async () => RESULTS);
    expect(options()).toEqual([expect.stringContaining("Dead letters")]);
  });

  it("lists pinned items before anything is typed, and toggles a pin with Alt+P", async () => {
    const places = [{ href: "/dead", label: "Dead letters", glyph: "letter" }] as const;
    const search = async () => RESULTS;
    render(<Palette open onClose={() => {}} search={search} places={places} usePins={usePins} />);
    const box = screen.getByRole("combobox", { name: "Search" });
    expect(options()).toEqual(["order-42pinned", "Dead letters"]);
    fireEvent.keyDown(box, { key: "π", code: "KeyP", altKey: true });
    expect(toggle).toHaveBeenCalledTimes(1);
    fireEvent.keyDown(box, { key: "ArrowDown" });
    fireEvent.keyDown(box, { key: "π", code: "KeyP", altKey: true });
    expect(toggle).toHaveBeenCalledTimes(1); // a console page cannot be pinned
  });

  it("opens the item selected with the arrow keys, and closes", async () => {
    const onClose = vi.fn();
    const box = open(async () => RESULTS, onClose);
    fireEvent.change(box, { target: { value: "42" } });
    await waitFor(() => expect(options()).toHaveLength(2));
    fireEvent.keyDown(box, { key: "ArrowDown" });
    const chosen = screen.getByRole("option", { selected: true });
    expect(box.getAttribute("aria-activedescendant")).toBe(chosen.id);
    fireEvent.keyDown(box, { key: "Enter" });
    expect(push).toHaveBeenCalledWith("/e");
    expect(onClose).toHaveBeenCalled();
  });

  it("opens a new tab with ⌘+Enter", async () => {
    const tab = vi.spyOn(window, "open").mockReturnValue(null);
    const box = open(async () => RESULTS);
    fireEvent.change(box, { target: { value: "42" } });
    await waitFor(() => expect(options()).toHaveLength(2));
    fireEvent.keyDown(box, { key: "Enter", metaKey: true });
    expect(tab).toHaveBeenCalledWith("/o", "_blank", "noopener");
    expect(push).not.toHaveBeenCalled();
  });

  it("filters the results by kind when Tab is pressed", async () => {
    const box = open(async () => RESULTS);
    fireEvent.change(box, { target: { value: "42" } });
    await waitFor(() => expect(options()).toHaveLength(2));
    fireEvent.keyDown(box, { key: "Tab" });
    fireEvent.keyDown(box, { key: "Tab" });
    expect(options()).toEqual(["0198-42"]);
  });

  it("distinguishes a failed search from an empty result", async () => {
    const box = open(async (query) => {
      if (query === "x") return { groups: [], found: 0 };
      throw new Error("the database did not answer");
    });
    fireEvent.change(box, { target: { value: "x" } });
    await screen.findByText("No results for “x”.");
    fireEvent.change(box, { target: { value: "y" } });
    await screen.findByText(/The search failed: the database did not answer. There may be matches/);
  });

  it("waits for the results of the latest query when Enter is pressed, instead of opening an outdated result", async () => {
    const order = (name: string): PaletteResults => ({
      found: 1,
      groups: [
        { title: "Orders", items: [{ id: name, title: name, glyph: "st-done", href: `/${name}` }] },
      ],
    });
    let answer = (): void => {};
    const box = open((query) =>
      query === "order-42"
        ? Promise.resolve(order("order-42"))
        : new Promise((resolve) => {
            answer = () => resolve(order("order-421"));
          }),
    );
    fireEvent.change(box, { target: { value: "order-42" } });
    await waitFor(() => expect(options()).toEqual(["order-42"]));
    fireEvent.change(box, { target: { value: "order-421" } });
    fireEvent.keyDown(box, { key: "Enter" });
    expect(push).not.toHaveBeenCalled();
    await waitFor(() => {
      answer();
      expect(push).toHaveBeenCalled();
    });
    expect(push.mock.calls).toEqual([["/order-421"]]);
  });

  it("ignores Enter during IME composition", async () => {
    const box = open(async () => RESULTS);
    fireEvent.change(box, { target: { value: "42" } });
    await waitFor(() => expect(options()).toHaveLength(2));
    fireEvent.keyDown(box, { key: "Enter", isComposing: true });
    expect(push).not.toHaveBeenCalled();
  });

  it.each([
    [false, "2 found, 38 ms"],
    [true, "2+ found, 38 ms"],
  ])("gives a total only if no group has more matches: %s", async (hasMore, text) => {
    const groups = RESULTS.groups.map((group) => ({ ...group, hasMore }));
    const box = open(async () => ({ ...RESULTS, groups }));
    fireEvent.change(box, { target: { value: "y" } });
    expect(await screen.findByText(text)).toBeDefined();
  });

  it("shows no result count when the search fails", async () => {
    const box = open(async () => {
      throw new Error("the database did not answer");
    });
    fireEvent.change(box, { target: { value: "y" } });
    await screen.findByText(/The search failed/);
    expect(screen.queryByText(/0 found/)).toBeNull();
  });

  it("waits for another configured console's results when Enter is pressed only if this console has no exact match", async () => {
    const href = "https://eu.test/o";
    const pending = {
      groups: [],
      notes: [{ text: "Searching eu…", isWarning: false }],
      busy: true,
    };
    const answered = {
      groups: [{ title: "On eu", items: [{ id: "s", title: "order-7", glyph: "send", href }] }],
      notes: [],
      busy: false,
    } as const;
    const search = async (query: string) => (query === "42" ? RESULTS : { groups: [], found: 0 });
    const palette = (siblings: PaletteSiblings) => (
      <Palette open onClose={() => {}} search={search} places={[]} useSiblings={() => siblings} />
    );
    const { rerender } = render(palette(pending));
    const enter = (value: string) => {
      fireEvent.change(screen.getByRole("combobox"), { target: { value } });
      fireEvent.keyDown(screen.getByRole("combobox"), { key: "Enter" });
    };
    enter("42");
    await waitFor(() => expect(push.mock.calls).toEqual([["/o"]]));

    enter("7");
    await screen.findByText("No results for “7” on this console.");
    rerender(palette(answered));
    await waitFor(() => expect(push.mock.calls).toEqual([["/o"], [href]]));
  });

  describe("with a prefix match here and an exact match on another console", () => {
    const href = "https://eu.test/o";
    const item = (title: string, link: string) =>
      ({ id: title, title, glyph: "send", href: link }) as const;
    const search = async () => ({
      found: 1,
      groups: [{ title: "Subjects", items: [item("order-2001", "/o")] }],
    });
    const palette = (groups: PaletteSiblings["groups"], notes: PaletteSiblings["notes"] = []) => (
      <Palette
        open
        onClose={() => {}}
        search={search}
        places={[]}
        useSiblings={() => ({ groups, notes, busy: groups.length + notes.length === 0 })}
      />
    );
    const searched = async () => {
      const { rerender } = render(palette([]));
      const input = screen.getByRole("combobox");
      fireEvent.change(input, { target: { value: "order-200" } });
      await screen.findByRole("option");
      const exact = { title: "Subjects on eu", hasExact: true, items: [item("order-200", href)] };
      return {
        input,
        answer: (notes?: PaletteSiblings["notes"]) => rerender(palette([exact], notes)),
        fail: () => rerender(palette([], [{ text: "eu was not searched.", isWarning: true }])),
      };
    };

    it("lists the exact match first, and opens it even if Enter is pressed before it arrives", async () => {
      const { input, answer } = await searched();
      fireEvent.keyDown(input, { key: "Enter" });
      answer();
      expect(options()).toEqual(["order-200", "order-2001"]);
      await waitFor(() => expect(push.mock.calls).toEqual([[href]]));
    });

    it("stays open with a warning if that console fails after Enter was pressed, until Enter is pressed again", async () => {
      const { input, fail } = await searched();
      fireEvent.keyDown(input, { key: "Enter" });
      fail();
      await screen.findByText("eu was not searched.");
      expect(push).not.toHaveBeenCalled();
      fireEvent.keyDown(input, { key: "Enter" });
      expect(push.mock.calls).toEqual([["/o"]]);
    });

    it("opens the exact match even if a third console fails", async () => {
      const { input, answer } = await searched();
      fireEvent.keyDown(input, { key: "Enter" });
      answer([{ text: "us was not searched.", isWarning: true }]);
      await waitFor(() => expect(push.mock.calls).toEqual([[href]]));
    });

    it("moves no row once the user has chosen one", async () => {
      const { input, answer } = await searched();
      fireEvent.keyDown(input, { key: "ArrowDown" });
      answer();
      expect(options()).toEqual(["order-2001", "order-200"]);
    });
  });
});
