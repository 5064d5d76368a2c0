import { plural } from "@sagascope/core/internal/words";
import { expect, it } from "vitest";

it("plural uses the singular only for a count of one", () => {
  expect([0, 1, 2].map((count) => plural(count, "row"))).toEqual(["0 rows", "1 row", "2 rows"]);
});
