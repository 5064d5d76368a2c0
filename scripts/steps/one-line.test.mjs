import { describe, expect, it } from "vitest";
import { toOneLine } from "./one-line.mjs";

describe("toOneLine", () => {
  it("drops stack frames, and keeps the lines around them", () => {
    const message = [
      "Error: not drained",
      "",
      "  at least 2 calls are open",
      "    at file:///drain.ts:3:9",
      "    at new Promise (<anonymous>)",
      "    at async Promise.all (index 0)",
      "seed 7",
    ].join("\n");
    expect(toOneLine(message)).toBe("Error: not drained; at least 2 calls are open; seed 7");
  });

  it("truncates a long message, and a long line without losing the next", () => {
    expect(toOneLine("line\n".repeat(5_000))).toHaveLength(3_001);
    expect(toOneLine(`${"x".repeat(5_000)}\nReceived: 2`)).toMatch(/x…; Received: 2$/);
  });
});
