import { describe, expect, it } from "vitest";
import type { EnvelopeFacts } from "./envelope-facts.ts";
import { DEFAULT_FOLDING, type Folding, foldEnvelopes, PAGE } from "./fold-envelopes.ts";
import { readCausation } from "./read-causation.ts";
import { envelope, many } from "./testing/make-envelopes.ts";

const fold = (
  envelopes: readonly EnvelopeFacts[],
  folding: Partial<Folding> = {},
  boxesMax?: number,
) => foldEnvelopes(readCausation(envelopes), { ...DEFAULT_FOLDING, ...folding }, boxesMax);
const kinds = (items: ReturnType<typeof fold>) => items.map(({ kind, count }) => [kind, count]);

describe("foldEnvelopes", () => {
  it("shows one placeholder box for a cause that was never recorded, shared by all envelopes that it caused", () => {
    const items = fold([envelope("a", "lost"), envelope("b", "lost"), envelope("c", "a")]);
    expect(items.map(({ id, kind, hop }) => [id, kind, hop])).toEqual([
      ["gap lost", "gap", 0],
      ["a", "envelope", 1],
      ["b", "envelope", 1],
      ["c", "envelope", 2],
    ]);
  });

  it("combines many missing causes into one placeholder box", () => {
    const orphans = Array.from({ length: 30 }, (_, index) => envelope(`${index}`, `lost-${index}`));
    const [gap, ...rest] = fold(orphans.map((one) => ({ ...one, type: "shop.late" })));
    expect(gap).toMatchObject({ kind: "gap", count: 30 });
    expect(kinds(rest)).toEqual([["stack", 30]]);
  });

  it("groups more than six envelopes with the same type and cause into one box with a count", () => {
    const items = fold([envelope("placed"), ...many(215, "placed"), envelope("x", "placed")]);
    expect(items.map(({ kind, count, id }) => [kind, count, id === "x"])).toEqual([
      ["envelope", 1, false],
      ["stack", 215, false],
      ["envelope", 1, true],
    ]);
  });

  it.each(["type", "lane", "none"] as const)(
    "keeps failures out of a healthy stack when grouping by %s",
    (by) => {
      const failures: Record<number, Partial<EnvelopeFacts>> = {
        73: { status: "dead-letter" },
        80: { laterFailure: ["stock: a later call failed", "503"] },
      };
      const fanOut = many(100, "placed").map((one, at) => ({ ...one, ...failures[at] }));
      const items = fold([envelope("placed"), ...fanOut], { by });
      expect(items.slice(1, 3).map(({ id }) => id)).toEqual(["placed-73", "placed-80"]);
      expect(items.at(-1)).toMatchObject({ kind: "stack", deadCount: 0, laterFailure: undefined });
    },
  );

  it("shows six envelopes with the same type and cause individually", () => {
    const items = fold([envelope("placed"), ...many(6, "placed")]);
    expect(items.filter(({ kind }) => kind === "stack")).toEqual([]);
  });

  it("groups one service's envelopes of different types into one box when grouping by swimlane", () => {
    const mixed = [
      ...many(5, "placed", { type: "stock.taken" }),
      ...many(5, "placed", { type: "stock.put" }).map((one) => ({ ...one, id: `put-${one.id}` })),
    ];
    const envelopes = [envelope("placed"), ...mixed];
    expect(fold(envelopes)).toHaveLength(11);
    expect(fold(envelopes, { by: "lane" })[1]).toMatchObject({
      kind: "stack",
      count: 10,
      types: 2,
    });
  });

  it("shows the first page of envelopes individually and the rest in one box when grouping is off", () => {
    const items = fold([envelope("placed"), ...many(100, "placed")], { by: "none" });
    expect(items.filter(({ kind }) => kind === "envelope")).toHaveLength(PAGE + 1);
    expect(items.at(-1)).toMatchObject({ kind: "stack", count: 100 - PAGE });
  });

  it("expands a group of envelopes page by page until all are shown", () => {
    const envelopes = [envelope("placed"), ...many(2 * PAGE, "placed")];
    const group = fold(envelopes).find(({ kind }) => kind === "stack")?.group ?? "";
    const paged = fold(envelopes, { opened: { [group]: 1 } });
    expect(paged.filter(({ kind }) => kind === "envelope")).toHaveLength(PAGE + 1);
    expect(paged.find(({ kind }) => kind === "stack")?.count).toBe(PAGE);
    const whole = fold(envelopes, { opened: { [group]: 2 } });
    expect(whole.map(({ kind }) => kind)).not.toContain("stack");
    expect(whole).toHaveLength(2 * PAGE + 1);
  });

  it("shows the selected envelope and its causes individually, outside their groups", () => {
    const first = many(300, "placed");
    const answers = first.map(({ id }) => envelope(`${id}-answer`, id, { type: "stock.noted" }));
    const items = fold([envelope("placed"), ...first, ...answers], { reveal: "placed-211-answer" });
    const single = items.filter(({ kind }) => kind === "envelope").map(({ id }) => id);
    expect(single).toEqual(["placed", "placed-211", "placed-211-answer"]);
  });

  it("also groups the envelopes caused by a group's members, so that large conversations need few boxes", () => {
    const first = many(3000, "placed");
    const answers = first.map(({ id }) => envelope(`${id}-answer`, id, { type: "stock.noted" }));
    expect(kinds(fold([envelope("placed"), ...first, ...answers]))).toEqual([
      ["envelope", 1],
      ["stack", 3000],
      ["stack", 3000],
    ]);
  });

  it("hides and counts the descendants of a collapsed box", () => {
    const envelopes = [envelope("a"), envelope("b", "a"), envelope("c", "b"), envelope("d", "a")];
    const key = fold(envelopes).find(({ id }) => id === "b")?.key ?? "";
    const items = fold(envelopes, { shut: [key] });
    expect(items.map(({ id, isCollapsed, after }) => [id, isCollapsed, after])).toEqual([
      ["a", false, 3],
      ["b", true, 1],
      ["d", false, 0],
    ]);
  });

  it("collapses the rest of a chain once the maximum number of boxes is reached, and expands it on request", () => {
    const chain = Array.from({ length: 60 }, (_, index) =>
      envelope(`${index}`, index === 0 ? undefined : `${index - 1}`),
    );
    const items = fold(chain, {}, 20);
    const last = items.at(-1);
    expect(items).toHaveLength(20);
    expect(last).toMatchObject({ isCollapsed: true, after: 40 });
    const opened = { [last?.key ?? ""]: 1 };
    expect(fold(chain, { opened }, 20)).toHaveLength(21);
  });

  it("breaks causation cycles without losing envelopes", () => {
    const cycle = [
      envelope("a", "c"),
      envelope("b", "a"),
      envelope("c", "b"),
      envelope("me", "me"),
    ];
    const items = fold(cycle);
    expect(items.map(({ id }) => id).sort()).toEqual(["a", "b", "c", "me"]);
    expect(Math.max(...items.map(({ hop }) => hop))).toBe(2);
  });
});
