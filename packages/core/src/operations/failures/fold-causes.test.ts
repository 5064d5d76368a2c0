import { expect, it } from "vitest";
import { parseFold } from "../../dead-letters/folded-causes.ts";
import { foldCauses } from "./fold-causes.ts";

const fold = (counts: readonly number[]) =>
  foldCauses(
    counts.map((count, at) => ({ fingerprint: `f${at}`, count })),
    () => ["a/b,c"],
  );

it.each([
  ["a few causes stay apart", [2, 2, 1, 1], [2, 2, 1, 1]],
  ["many small ones are folded", [2, 2, 2, 2, 2, 2], [12]],
  ["large ones stay apart from the fold", [30_000, 200, 2, 2, 1, 1, 1], [30_000, 200, 7]],
  ["an outage is not folded with common refusals", [200, 60, 50, 45, 40], [200, 60, 50, 45, 40]],
  ["hundreds of equal ones are folded", Array(500).fill(60), [30_000]],
])("%s", (_title, counts, groups) => {
  expect(fold(counts).map(({ count }) => count)).toEqual(groups);
});

it("a fold's id names its place and the causes that it leaves out", () => {
  const ids = fold([1, 1, 90, 1, 1, 1]).map(({ id }) => parseFold(id));
  expect(ids).toEqual([undefined, { scope: "a/b,c", except: ["f2"] }]);
});
