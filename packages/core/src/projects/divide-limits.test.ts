import { expect, it } from "vitest";
import { divideLimit, findIndivisible } from "./divide-limits.ts";
import type { ServiceLimit } from "./service-limits.ts";

const SERVICE = { machineId: "order", src: "charge", concurrency: Infinity };
const partsOf = (limit: ServiceLimit) =>
  [1, 2, 3, 4].map((index) => divideLimit(limit, { index, count: 4 }));

it("the shares' parts of each limit add up to the whole", () => {
  const perKey = { key: () => "", concurrency: 5, rate: { limit: 7, perMs: 1_000 } };
  const limit = { ...SERVICE, concurrency: 10, rate: { limit: 101, perMs: 1_000 }, perKey };
  const parts = partsOf(limit);
  expect(parts.map(({ concurrency }) => concurrency)).toEqual([3, 3, 2, 2]);
  expect(parts.map(({ rate }) => rate?.limit)).toEqual([26, 25, 25, 25]);
  expect(parts.map((part) => part.perKey?.concurrency)).toEqual([2, 1, 1, 1]);
  expect(parts.map((part) => part.perKey?.rate?.limit)).toEqual([2, 2, 2, 1]);
  expect(findIndivisible(limit, { index: 1, count: 4 })).toBeUndefined();
});

it("a limit below the number of shares stops no share, keeps its average rate, and is reported", () => {
  const limit = { ...SERVICE, rate: { limit: 2, perMs: 1_000 } };
  for (const part of partsOf(limit))
    expect(part).toMatchObject({ concurrency: Infinity, rate: { limit: 1, perMs: 2_000 } });
  expect(partsOf({ ...SERVICE, concurrency: 1 }).map((part) => part.concurrency)).toEqual([
    1, 1, 1, 1,
  ]);
  expect(findIndivisible(limit, { index: 1, count: 4 })).toContain("has a limit of 2");
});
