import { afterEach, expect, it, vi } from "vitest";
import { systemTimers } from "./clock.ts";

const MONTH_MS = 30 * 86_400_000;

afterEach(() => vi.useRealTimers());

it("systemTimers fires a 30-day timer on time, and lets it be cancelled until then", () => {
  vi.useFakeTimers();
  const [kept, cancelled] = [vi.fn(), vi.fn()];
  systemTimers.after(MONTH_MS, kept);
  const cancel = systemTimers.after(MONTH_MS, cancelled);
  vi.advanceTimersByTime(MONTH_MS - 1);
  expect(kept).not.toHaveBeenCalled();
  cancel();
  vi.advanceTimersByTime(1);
  expect(kept).toHaveBeenCalledOnce();
  expect(cancelled).not.toHaveBeenCalled();
});
