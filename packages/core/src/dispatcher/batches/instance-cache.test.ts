import { describe, expect, it } from "vitest";
import type { InstanceRecord } from "../../ports/records.ts";
import { createInstanceCache } from "./instance-cache.ts";

const keyOf = (subject: string) => ({ machineId: "order", subject });

function setUp() {
  const cache = createInstanceCache(1_000_000);
  const learn = (subject: string, context: unknown) =>
    cache.learn(keyOf(subject), { snapshot: { context } } as unknown as InstanceRecord);
  const cached = (subjects: string) =>
    [...subjects].filter((one) => cache.find(keyOf(one))).join("");
  return { cache, learn, cached };
}

describe("the instance cache", () => {
  it("evicts the least recently used instances once its budget is used", () => {
    const { learn, cached } = setUp();
    for (const subject of "abc") learn(subject, "x".repeat(100_000));
    cached("a");
    learn("d", "x".repeat(100_000));
    expect(cached("abcd")).toBe("acd");
  });

  it.each([
    ["a text", "x".repeat(400_000)],
    ["many small values", Array.from({ length: 100_000 }, () => ({}))],
  ])("does not hold an instance above its budget, and keeps the others: %s", (_kind, context) => {
    const { learn, cached } = setUp();
    learn("a", {});
    learn("b", context);
    expect(cached("ab")).toBe("a");
  });

  it("frees the budget of dropped and cleared instances", () => {
    const { cache, learn, cached } = setUp();
    learn("a", "x".repeat(300_000));
    cache.drop(keyOf("a"));
    learn("b", "x".repeat(300_000));
    expect(cached("b")).toBe("b");
    cache.clear();
    for (const subject of "cde") learn(subject, "x".repeat(100_000));
    expect(cached("bcde")).toBe("cde");
  });
});
