import { expect, it } from "vitest";
import { createHeldDelay } from "./held-delay.ts";

it("held calls are spaced out for up to a minute, and wait five seconds again once they are few", () => {
  let nowMs = 1_000_000;
  const next = createHeldDelay(() => nowMs);
  const delays = Array.from({ length: 10_000 }, next);
  expect([delays[0], delays[100], delays.at(-1)]).toEqual([5_000, 6_000, 60_000]);
  nowMs += 60_000;
  expect(next()).toBe(5_000);
});
