import { expect, it } from "vitest";
import { FAULT_KINDS } from "./company.ts";
import { featuresOf } from "./features.ts";
import { generateCompany } from "./generate.ts";
import { createIds } from "./ids.ts";
import { SAMPLE_SEEDS } from "./sample.ts";

it("generates the same company from the same seed", () => {
  expect(generateCompany(7)).toEqual(generateCompany(7));
});

it("has every feature and every kind of fault in the sample", () => {
  const featuresIn = (seeds: readonly number[]) =>
    [...new Set(seeds.map(generateCompany).flatMap(featuresOf))].sort();
  const all = featuresIn(Array.from({ length: 200 }, (_, seed) => seed));
  expect(all).toEqual(expect.arrayContaining([...FAULT_KINDS, "cart", "batch", "wait in a loop"]));
  expect(featuresIn(SAMPLE_SEEDS)).toEqual(all);
});

it("gives an order the number of another order's instance only with serial ids", () => {
  const collides = (style: "named" | "uuid" | "serial") =>
    SAMPLE_SEEDS.map(generateCompany).some((company) => {
      const [first, ...others] = company.orders.map(createIds(company, style).dataOf);
      return others.some(({ orderId = "" }) => Object.values(first ?? {}).includes(orderId));
    });
  expect([collides("named"), collides("uuid"), collides("serial")]).toEqual([false, false, true]);
});
