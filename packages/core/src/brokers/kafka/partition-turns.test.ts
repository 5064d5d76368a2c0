import { describe, expect, it } from "vitest";
import { createPartitionTurns } from "./partition-turns.ts";

function setup() {
  const clock = { nowMs: 0 };
  const turns = createPartitionTurns(() => clock.nowMs);
  const resting = () => [...turns.resting([0, 1, 2])];
  /** Read a partition for one turn, with a full buffer. */
  const spendTurn = (partition: number, { bytes = 100, isPaused = false } = {}) => {
    turns.read([{ topic: "t", partition, offset: 0, value: Buffer.alloc(bytes) }]);
    clock.nowMs += 2_000;
    turns.full(isPaused);
    return resting();
  };
  return { clock, turns, resting, spendTurn };
}

describe("the turns of Kafka partitions", () => {
  it("rest a partition until every other one has had a turn", () => {
    const { spendTurn } = setup();
    expect([0, 1, 2, 0].map((one) => spendTurn(one))).toEqual([[0], [0, 1], [], [0]]);
  });

  it("do not rest the only partition with a backlog", () => {
    const { turns, spendTurn } = setup();
    for (const one of [1, 2]) turns.reachedEnd(one);
    expect(spendTurn(0)).toEqual([]);
  });

  it("wait for resumed partitions to report their end, once per round", () => {
    const { turns, resting, spendTurn } = setup();
    for (const one of [1, 2]) turns.reachedEnd(one);
    resting();
    turns.restarted([0, 1, 2]);
    expect(spendTurn(0)).toEqual([0]);
    turns.reachedEnd(1);
    turns.restarted([1, 2]);
    expect(resting()).toEqual([0]);
    turns.reachedEnd(2);
    expect(resting()).toEqual([]);
  });

  it("leave a fast consumer alone, unless a pause discards what was fetched", () => {
    const { spendTurn } = setup();
    expect(spendTurn(0, { bytes: 2_000_000 })).toEqual([]);
    expect(spendTurn(0, { bytes: 2_000_000, isPaused: true })).toEqual([0]);
  });

  it("do not wait for a partition that never answers", () => {
    const { clock, resting, spendTurn } = setup();
    expect(spendTurn(0)).toEqual([0]);
    clock.nowMs += 2_000;
    expect(resting()).toEqual([]);
  });
});
