import { describe, expect, it } from "vitest";
import { laneKey } from "../../planner/work/work.ts";
import type { InstanceRecord } from "../../ports/records.ts";
import type { StepCommit } from "../../ports/step-commit.ts";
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

describe("instances that have made a call", () => {
  function setUpCalls(subjects: string) {
    const { cache, learn, cached } = setUp();
    const instance = { status: "active", revision: 1, snapshot: { context: "x".repeat(400_000) } };
    for (const subject of subjects)
      cache.keep([{ ...keyOf(subject), instance, effects: [{}] } as unknown as StepCommit]);
    const trim = (shared: string, spareBytes = 0, busy = "") => {
      const sharedBytes = new Map([...shared].map((one) => [laneKey(keyOf(one)), 1_200_000]));
      cache.trim(
        () => ({ sharedBytes, spareBytes }),
        ({ subject }) => busy.includes(subject),
      );
    };
    return { cache, learn, cached, trim };
  }

  it("stay above the budget while their calls hold the same context, and evict no others", () => {
    const { learn, cached, trim } = setUpCalls("abc");
    learn("d", "x".repeat(300_000));
    trim("ab", 0, "c");
    expect(cached("abcd")).toBe("abcd");
    trim("a");
    expect(cached("abcd")).toBe("ad");
  });

  it("use the spare memory in the order of their calls, while those wait in the store", () => {
    const { cached, trim } = setUpCalls("abc");
    trim("", 2_500_000);
    expect(cached("abc")).toBe("ab");
  });

  it("are dropped and cleared like any other", () => {
    const { cache, cached } = setUpCalls("ab");
    cache.drop(keyOf("a"));
    expect(cached("ab")).toBe("b");
    cache.clear();
    expect(cached("ab")).toBe("");
  });
});
