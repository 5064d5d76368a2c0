import { getEventListeners } from "node:events";
import { beforeEach, describe, expect, it, vi } from "vitest";
import { sleep, waitAtMost } from "./wait.ts";

beforeEach(() => void vi.useFakeTimers());

describe("sleep", () => {
  it("resolves after its delay and removes its abort listener", async () => {
    const { signal } = new AbortController();
    const done = vi.fn();
    void sleep(100, { signal }).then(done);

    await vi.advanceTimersByTimeAsync(99);
    expect(done).not.toHaveBeenCalled();
    await vi.advanceTimersByTimeAsync(1);
    expect(done).toHaveBeenCalled();
    expect(getEventListeners(signal, "abort")).toEqual([]);
  });

  it("resolves without leaving a timer if its signal aborts, before or during the wait", async () => {
    const controller = new AbortController();
    const during = sleep(100, { signal: controller.signal });
    controller.abort();

    await Promise.all([during, sleep(100, { signal: controller.signal })]);
    expect(vi.getTimerCount()).toBe(0);
  });
});

describe("waitAtMost", () => {
  it("returns the result or error of a task that finishes in time, and cancels its timer", async () => {
    expect(await waitAtMost(100, Promise.resolve(1))).toBe(1);
    await expect(waitAtMost(100, Promise.reject(new Error("no")))).rejects.toThrow("no");
    expect(vi.getTimerCount()).toBe(0);
  });

  it("returns undefined when the time runs out, and ignores a later failure", async () => {
    const failing = sleep(200).then(() => Promise.reject(new Error("late")));
    const result = waitAtMost(100, failing);

    await vi.advanceTimersByTimeAsync(200);
    expect(await result).toBeUndefined();
  });
});
