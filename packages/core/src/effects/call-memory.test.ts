import { describe, expect, it } from "vitest";
import type { EffectRecord } from "../ports/records.ts";
import { createCallMemory } from "./call-memory.ts";

const callOf = (id: string, length: number) =>
  ({ id, call: { context: { text: "x".repeat(length) } } }) as unknown as EffectRecord;

describe("the memory of calls", () => {
  it("is full while large results wait for their commit", () => {
    let uncommitted = ["a", "b"];
    const memory = createCallMemory(1_000_000, () => uncommitted);
    memory.noteResult(callOf("a", 200_000), { kind: "failed", error: new Error("no") });
    expect(memory.isFull()).toBe(false);
    memory.noteResult(callOf("b", 0), { kind: "answered", output: "x".repeat(200_000) });
    expect(memory.isFull()).toBe(true);
    uncommitted = ["b"];
    expect(memory.isFull()).toBe(false);
  });

  it("has room for as many calls as fit, and for one of any size", () => {
    const memory = createCallMemory(1_000_000, () => []);
    const fitting = [100_000, 5_000_000].map((length) => {
      memory.noteCalls([callOf("a", length)]);
      return memory.callsMax();
    });
    expect(fitting).toEqual([3, 1]);
  });
});
