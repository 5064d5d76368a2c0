import { describe, expect, it, vi } from "vitest";
import type { EffectRecord } from "../ports/records.ts";
import { manualClock } from "../testing/kit/manual-clock.ts";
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
  for (let at = 0; at < 1_000; at += 1) {
    const call = callOf(`${at}`, 0, moreOf(at));
    if (memory.awaitsResults() || memory.roomFor(memory.needOf(call, bytes)) === 0) break;
    ends.push(memory.begin(call, bytes));
  }
  return ends;
}

const memoryWith = (given: Partial<Parameters<typeof createCallMemory>[0]>) =>
  createCallMemory({
    inFlightBytes: 8_000_000,
    concurrency: 256,
    timers: manualClock(),
    uncommittedIds: () => [],
    onRoom: () => undefined,
    ...given,
  });

function afterResultOf(length: number) {
  const memory = memoryWith({});
  memory.noteResult(callOf("first", 0), answer(length));
  return memory;
}

describe("the memory of calls", () => {
  it("is full while large results wait for their commit", () => {
    let uncommitted = ["a", "b"];
    const memory = memoryWith({ uncommittedIds: () => uncommitted });
    memory.noteResult(callOf("a", 200_000), { kind: "failed", error: new Error("no") });
    expect(memory.awaitsResults()).toBe(false);
    memory.noteResult(callOf("b", 0), answer(200_000));
    expect(memory.awaitsResults()).toBe(true);
    uncommitted = ["b"];
    expect(memory.awaitsResults()).toBe(false);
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

  it("has room for small calls while large ones fill it", () => {
    const memory = afterResultOf(0);
    expect(fill(memory, 1_000_000)).toHaveLength(4);
    expect(fill(memory, 1_000)).toHaveLength(1_000);
  });

  it("does not expect one machine's results of another's service with the same name", () => {
    expect(afterResultOf(340_000).needOf({ ...callOf("a", 0), machineId: "other" }, 0)).toBe(0);
  });

  it("waits for a service's first result only once, for half a second", () => {
    const [timers, onRoom] = [manualClock(), vi.fn()];
    const memory = memoryWith({ inFlightBytes: 400_000_000, timers, onRoom });
    expect(fill(memory, 0)).toHaveLength(50);
    timers.advance(500);
    expect(onRoom).toHaveBeenCalledOnce();
    expect(fill(memory, 0)).toHaveLength(1_000);
  });

  it("counts the context of a forEach once, while any of its items runs", () => {
    const memory = afterResultOf(0);
    const itemOf = (at: number) => ({
      forEach: { groupId: `${Math.floor(at / 10)}`, contextBytes: 1_000_000 },
    });
    const ends = fill(memory, 0, itemOf);
    expect(ends).toHaveLength(40);
    for (const end of ends.slice(0, 9)) end();
    expect(memory.roomFor(1_000_000)).toBe(0);
    ends[9]?.();
    expect(memory.roomFor(1_000_000)).toBe(1);
  });
});
