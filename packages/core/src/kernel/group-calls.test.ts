import { describe, expect, it } from "vitest";
import { groupCalls, upToWeight } from "./group-calls.ts";

/** Each call returns its number times ten. A negative number fails its batch with an item-specific error. */
function setup(weightMax = 3, groupsMax = 1) {
  const groups: (readonly number[])[] = [];
  const gates: ((error?: Error) => void)[] = [];
  const call = groupCalls<number, number>({
    run: (items) =>
      new Promise((resolve, reject) => {
        groups.push(items);
        gates.push((error) => {
          if (error !== undefined) reject(error);
          else if (items.some((item) => item < 0)) reject(new RangeError("below zero"));
          else resolve(items.map((item) => item * 10));
        });
      }),
    choose: upToWeight(() => 1, weightMax),
    groupsMax,
    isShared: (error) => error instanceof TypeError,
  });
  const next = async (error?: Error) => {
    await new Promise(setImmediate);
    gates.shift()?.(error);
    await new Promise(setImmediate);
  };
  return { call, groups, next };
}

describe("groupCalls", () => {
  it("batches the calls of one event loop turn in order, and returns each caller's result", async () => {
    const { call, groups, next } = setup();
    const all = Promise.all([call(1), call(2), call(3)]);
    await next();
    expect([groups, await all]).toEqual([[[1, 2, 3]], [10, 20, 30]]);
  });

  it("queues calls while a batch is in flight, and limits the total weight of the next batch", async () => {
    const { call, groups, next } = setup();
    const first = call(1);
    await new Promise(setImmediate);
    const others = Promise.all([2, 3, 4, 5].map(call));
    for (let left = 3; left > 0; left -= 1) await next();
    expect(await first).toBe(10);
    expect(await others).toEqual([20, 30, 40, 50]);
    expect(groups).toEqual([[1], [2, 3, 4], [5]]);
  });

  it("runs up to groupsMax batches concurrently", async () => {
    const { call, groups, next } = setup(3, 2);
    const all = [call(1)];
    await new Promise(setImmediate);
    all.push(call(2));
    await new Promise(setImmediate);
    all.push(call(3));
    await new Promise(setImmediate);
    expect(groups).toEqual([[1], [2]]);
    for (let left = 3; left > 0; left -= 1) await next();
    expect(await Promise.all(all)).toEqual([10, 20, 30]);
  });

  it("runs an item heavier than the weight limit in a batch of its own", async () => {
    const { call, groups, next } = setup(0);
    const all = Promise.all([call(1), call(2)]);
    await next();
    await next();
    expect([groups, await all]).toEqual([
      [[1], [2]],
      [10, 20],
    ]);
  });

  it("retries items individually when a batch fails, so that only the faulty item fails", async () => {
    const { call, groups, next } = setup();
    const all = Promise.allSettled([call(1), call(-2), call(3)]);
    for (let left = 4; left > 0; left -= 1) await next();
    expect(await all).toMatchObject([
      { value: 10 },
      { reason: { message: "below zero" } },
      { value: 30 },
    ]);
    expect(groups).toEqual([[1, -2, 3], [1], [-2], [3]]);
  });

  it("rejects every call in the batch, without retrying, when the error is not specific to one item", async () => {
    const { call, groups, next } = setup();
    const all = Promise.allSettled([call(1), call(2)]);
    await next(new TypeError("gone"));
    expect(await all).toMatchObject([
      { reason: { message: "gone" } },
      { reason: { message: "gone" } },
    ]);
    expect(groups).toHaveLength(1);
  });
});
