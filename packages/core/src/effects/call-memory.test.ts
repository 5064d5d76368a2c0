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
    nowMs: () => 0,
    uncommittedIds: () => [],
    isSagaStep: () => true,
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

describe("the memory of sagas that grow", () => {
  const STEPS = ["a", "b", "c", "d"];
  const RESULT_LENGTH = 100_000;
  const stepOf = (subject: string, at: number) =>
    ({
      ...callOf(`${subject}-${at}`, 0),
      ...{ machineId: "order", subject, token: "1", ref: STEPS[at], src: STEPS[at] },
    }) as EffectRecord;
  const bytesAt = (at: number) => 3 * RESULT_LENGTH * at;

  /** A memory that has seen one saga grow to 1.2 MB. */
  function setUp() {
    const state = { uncommitted: [] as string[], nowMs: 0 };
    const memory = memoryWith({
      uncommittedIds: () => state.uncommitted,
      nowMs: () => state.nowMs,
    });
    const run = (subject: string, at: number): void => {
      const call = stepOf(subject, at);
      const end = memory.begin(call, bytesAt(at));
      memory.noteResult(call, answer(RESULT_LENGTH), bytesAt(at));
      state.uncommitted.push(call.id);
      end();
    };
    const commit = (start: () => void = () => undefined): void => {
      state.uncommitted = [];
      memory.handOver(start);
    };
    for (const at of STEPS.keys()) commit(() => run("first", at));
    commit();
    const roomForNew = () => memory.roomFor(memory.needOf(stepOf("new", 0), 0));
    return { memory, state, run, commit, roomForNew };
  }

  it("admits only as many as fit at their final size, also between their calls", () => {
    const { memory, run, commit, roomForNew } = setUp();
    expect(roomForNew()).toBe(4);
    for (const subject of "wxyz") run(subject, 0);
    expect([roomForNew(), memory.awaitsResults()]).toEqual([0, false]);
    commit(() => {
      for (const subject of "wxyz") {
        const next = stepOf(subject, 1);
        expect(memory.continuesSaga(next)).toBe(true);
        expect(memory.roomFor(memory.needOf(next, bytesAt(1)))).toBeGreaterThan(0);
        run(subject, 1);
      }
      expect(memory.continuesSaga(stepOf("new", 0))).toBe(false);
    });
    expect(roomForNew()).toBe(0);
  });

  it("frees the reservation of a saga that makes no further call", () => {
    const { memory, run, commit, roomForNew } = setUp();
    for (const subject of "wxyz") run(subject, 0);
    expect([...memory.holdings().sharedBytes.keys()]).toHaveLength(4);
    commit();
    expect(roomForNew()).toBeGreaterThanOrEqual(4);
    expect(memory.holdings()).toEqual({ sharedBytes: new Map(), spareBytes: 4_000_000 });
    expect(memory.continuesSaga(stepOf("w", 1))).toBe(false);
  });

  it("admits one call while results that cannot be committed fill the memory", () => {
    const { state, run, roomForNew } = setUp();
    for (const subject of "wxyz") run(subject, 0);
    state.nowMs = 1_000;
    expect(roomForNew()).toBe(1);
  });
});
