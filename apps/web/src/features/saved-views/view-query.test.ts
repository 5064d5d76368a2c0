import { describe, expect, it } from "vitest";
import { viewQueryOf } from "./view-query.ts";

describe("viewQueryOf", () => {
  it("keeps filters and columns, and drops the page cursor", () => {
    expect(viewQueryOf("?q=42&cols=machine.took&after=x%2Fy%2Fz")).toBe("cols=machine.took&q=42");
  });

  it("ignores the order of parameters", () => {
    expect(viewQueryOf("?b=1&a=2")).toBe(viewQueryOf("?a=2&b=1"));
  });
});
