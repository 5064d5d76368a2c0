import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { IDLE_INFLOW } from "../testing/fixtures/brokers/idle-inflow.ts";
import { createBroadcast } from "./broadcast.ts";
import { BrokerRefusedError } from "./errors.ts";
import { createPullSource } from "./pull-source.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

it("a pull source with a full buffer keeps only one timer, no matter how many change notifications arrive", async () => {
  const changes = createBroadcast();
  const source = createPullSource(
    { ...IDLE_INFLOW, room: () => 0, changed: () => changes.next() },
    { leaseMs: undefined, pull: async () => [], close: async () => undefined, idleMs: 25 },
  );
  for (let errors = 0; errors < 50; errors += 1) {
    await vi.advanceTimersByTimeAsync(1);
    changes.notify();
  }
  await vi.advanceTimersByTimeAsync(1);
  expect(vi.getTimerCount()).toBe(1);
  await source.close();
  expect(vi.getTimerCount()).toBe(0);
});

it("a pull source reports every failed pull, and keeps retrying", async () => {
  const errors: unknown[] = [];
  const refusal = new BrokerRefusedError("test", "NOPERM");
  const source = createPullSource(
    { ...IDLE_INFLOW, failed: (error) => void errors.push(error) },
    {
      leaseMs: undefined,
      pull: () => Promise.reject(refusal),
      close: async () => undefined,
      idleMs: 25,
    },
  );
  await vi.advanceTimersByTimeAsync(60_000);
  expect(errors.length).toBeGreaterThan(20);
  expect(new Set(errors)).toEqual(new Set([refusal]));
  await source.close();
});
