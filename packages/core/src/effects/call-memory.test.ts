import { describe, expect, it } from "vitest";
import type { EffectRecord } from "../ports/records.ts";
import { type CallMemory, createCallMemory } from "./call-memory.ts";

const callOf = (id: string, length: number, more = {}) =>
  ({
    id,
    src: "fetch",
    call: { context: { text: "x".repeat(length) }, ...more },
  }) as unknown as EffectRecord;
const answer = (length: number) => ({ kind: "answered", output: "x".repeat(length) }) as const;

/** Begin calls until the memory is full, and return the functions that end them. */
function fill(memory: CallMemory, bytes: number, moreOf = (_at: number) => ({})) {
  const ends = [];
  for (let at = 0; !memory.isFull() && at < 1_000; at += 1)
    ends.push(memory.begin(callOf(`${at}`, 0, moreOf(at)), bytes));
  return ends;
}

function afterResultOf(length: number) {
  const memory = createCallMemory(
    8_000_000,
    () => [],
    () => 0,
  );
  memory.noteResult(callOf("first", 0), answer(length));
  return memory;
}

describe("the memory of calls", () => {
  it("is full while large results wait for their commit", () => {
    let uncommitted = ["a", "b"];
    const memory = createCallMemory(
      8_000_000,
      () => uncommitted,
      () => 0,
    );
    memory.noteResult(callOf("a", 200_000), { kind: "failed", error: new Error("no") });
    expect(memory.isFull()).toBe(false);
    memory.noteResult(callOf("b", 0), answer(200_000));
    expect(memory.isFull()).toBe(true);
    uncommitted = ["b"];
    expect(memory.isFull()).toBe(false);
  });

  it("has room for as many calls as fit, and for one of any size", () => {
    const memory = afterResultOf(0);
    const ends = fill(memory, 1_000_000);
    expect(ends).toHaveLength(4);
    for (const end of ends) end();
    expect(fill(memory, 50_000_000)).toHaveLength(1);
  });

  it("reserves room for results like the service's earlier ones", () => {
    expect(fill(afterResultOf(340_000), 0)).toHaveLength(4);
    expect(fill(afterResultOf(100), 0)).toHaveLength(1_000);
  });

  it("spreads out the calls of a service that has returned nothing yet", () => {
    let nowMs = 0;
    const memory = createCallMemory(
      400_000_000,
      () => [],
      () => nowMs,
    );
    expect(fill(memory, 0)).toHaveLength(50);
    nowMs = 5_000;
    expect(fill(memory, 0)).toHaveLength(50);
  });

  it("counts the context of a forEach once, while any of its items runs", () => {
    const memory = afterResultOf(0);
    const itemOf = (at: number) => ({
      forEach: { groupId: `${Math.floor(at / 10)}`, contextBytes: 1_000_000 },
    });
    const ends = fill(memory, 0, itemOf);
    expect(ends).toHaveLength(31);
    for (const end of ends.slice(0, 9)) end();
    expect(memory.isFull()).toBe(true);
    ends[9]?.();
    expect(memory.isFull()).toBe(false);
  });
});
