import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { createPartitionProgress } from "./partition-progress.ts";

/** Offsets of one partition, ascending, with gaps. */
const offsets = fc
  .uniqueArray(fc.nat(500), { minLength: 1, maxLength: 60 })
  .map((some) => some.sort((one, other) => one - other));

describe("tracking a Kafka partition's progress [BRK-30]", () => {
  it("allows a commit of the end of a partition that has no unsettled message", () => {
    const progress = createPartitionProgress();
    expect(progress.committable()).toBeUndefined();
    progress.reached(40);
    expect([progress.committable(), progress.next(), progress.ahead()]).toEqual([40, 40, 0]);
  });

  it("follows a log that has moved back, and keeps the unsettled offsets that it still has", () => {
    const progress = createPartitionProgress();
    for (const offset of [90, 98, 99]) progress.received(offset);
    progress.received(95);
    expect([progress.committable(), progress.next()]).toEqual([90, 96]);
    progress.reached(0);
    expect([progress.committable(), progress.next(), progress.ahead()]).toEqual([0, 0, 0]);
  });

  it("allows a commit only up to the first message that is still being processed", () => {
    const progress = createPartitionProgress();
    for (const offset of [10, 11, 12, 13]) progress.received(offset);
    progress.settled(11);
    progress.settled(12);
    expect([progress.committable(), progress.ahead()]).toEqual([10, 4]);
    progress.settled(10);
    expect([progress.committable(), progress.ahead()]).toEqual([13, 1]);
    progress.settled(13);
    expect([progress.committable(), progress.ahead(), progress.next()]).toEqual([14, 0, 14]);
  });

  it("never commits past an unfinished message or moves backwards, whatever order the messages finish in", () => {
    fc.assert(
      fc.property(
        offsets.chain((all) =>
          fc.tuple(
            fc.constant(all),
            fc.shuffledSubarray(all, { minLength: all.length, maxLength: all.length }),
            fc.array(fc.boolean(), { minLength: all.length * 2, maxLength: all.length * 2 }),
          ),
        ),
        ([all, order, receivesNext]) => {
          const progress = createPartitionProgress();
          const received: number[] = [];
          const settled = new Set<number>();
          const waiting = [...order];
          let before = -1;
          const check = () => {
            const at = progress.committable();
            if (at === undefined) return expect(received).toEqual([]);
            expect(received.filter((offset) => offset < at && !settled.has(offset))).toEqual([]);
            const first = received.find((offset) => !settled.has(offset));
            expect(at).toBe(first ?? (received.at(-1) ?? 0) + 1);
            expect(at).toBeGreaterThanOrEqual(before);
            before = at;
          };
          for (const receives of [...receivesNext, ...all.map(() => true)]) {
            const next = all[received.length];
            if (receives && next !== undefined) {
              received.push(next);
              progress.received(next);
            } else {
              const at = waiting.findIndex((offset) => received.includes(offset));
              const [offset] = at < 0 ? [] : waiting.splice(at, 1);
              if (offset !== undefined) {
                settled.add(offset);
                progress.settled(offset);
              }
            }
            check();
          }
          for (const offset of waiting) {
            settled.add(offset);
            progress.settled(offset);
            check();
          }
          expect(progress.committable()).toBe((all.at(-1) ?? 0) + 1);
          expect(progress.ahead()).toBe(0);
        },
      ),
    );
  });

  it("ignores an acknowledgement for an offset that is unknown or already acknowledged", () => {
    const progress = createPartitionProgress();
    progress.received(3);
    progress.settled(99);
    progress.settled(3);
    progress.settled(3);
    expect(progress.committable()).toBe(4);
  });
});
