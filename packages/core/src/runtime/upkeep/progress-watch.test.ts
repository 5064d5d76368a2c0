import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { describeWait } from "../../dispatcher/dispatcher-progress.ts";
import { watchProgress } from "./progress-watch.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const FROZEN = {
  due: 3,
  batches: 0,
  backgroundTasks: 0,
  isIsolating: false,
  isOutage: false,
  settles: 0,
  samples: 20,
  everyMs: 2_500,
};

function stallOf(change: Partial<typeof FROZEN>) {
  const worker = { ...FROZEN, ...change };
  let settledCount = 0;
  const watch = watchProgress({
    store: { isUnavailable: () => worker.isOutage, oldestOperation: () => undefined },
    dispatcher: () => ({ settledCount, waitsFor: describeWait(worker) }),
    stallMs: 30_000,
    sampleMaxMs: 5_000,
  });
  return Array.from({ length: worker.samples }, () => {
    vi.advanceTimersByTime(worker.everyMs);
    settledCount += worker.settles;
    return watch.findStall();
  }).at(-1);
}

it.each([
  ["its due work to be scheduled", {}],
  ["an operator command to end", { backgroundTasks: 1 }],
  ["a batch to be planned and committed", { due: 0, batches: 1 }],
])("a worker that keeps waiting for %s is stalled", (waitsFor, worker) => {
  expect(stallOf(worker)).toEqual({ waitsFor, stalledMs: 50_000, isOutage: false });
});

it.each([
  ["has no work", { due: 0 }],
  ["works through a backlog", { settles: 1 }],
  ["has waited only briefly", { samples: 11 }],
  ["runs a slow call in isolation", { isIsolating: true }],
  ["pauses during an outage", { isOutage: true }],
  ["was suspended", { samples: 1, everyMs: 600_000 }],
])("a worker that %s is not stalled", (_what, worker) => {
  expect(stallOf(worker)).toBeUndefined();
});
