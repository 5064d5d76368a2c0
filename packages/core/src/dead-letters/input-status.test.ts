import { expect, it } from "vitest";
import type { InputReport } from "./input-report.ts";
import { inputStatusesOf, type WorkerInputs } from "./input-status.ts";

const NOW = new Date(1_000_000);
const SOURCE = { kind: "source", name: "billing", broker: "b", queue: "q" } as const;
const worker = (report: Partial<InputReport> | null, isAlive = true): WorkerInputs => ({
  project: "ops",
  isAlive,
  inputs: report && [{ ...SOURCE, state: "reading", ...report }],
  at: NOW,
  now: NOW,
});
const statusOf = (...workers: WorkerInputs[]) =>
  inputStatusesOf([{ project: "ops", name: "billing", readAt: null }], workers)[0];

it.each<[string, WorkerInputs[], object]>([
  [
    "a killed worker's report",
    [worker({ depth: 0 }, false)],
    { state: "no-worker", backlog: null },
  ],
  [
    "the losses of a live and a stopped worker",
    [worker({ expired: 3, expiredAgoMs: 9 }), worker({ expired: 4, expiredAgoMs: 5 }, false)],
    { expired: 7, expiredAgoMs: 5 },
  ],
  [
    "a loss that both workers have found",
    [3, 4].map((expired) => worker({ expired, isExpiredFoundByAll: true })),
    { expired: 4 },
  ],
  [
    "a stopped worker's possible loss",
    [worker({}), worker({ expired: 0, expiredAgoMs: 5, mayHaveLost: true }, false)],
    { mayHaveLost: true, expiredAgoMs: 5 },
  ],
  ["a worker that does not report", [worker(null)], { state: "unknown", failingMs: null }],
  [
    "a paused and a failing worker",
    [worker({ state: "paused" }), worker({ state: "failing" })],
    { state: "failing" },
  ],
  [
    "a count that includes imported messages",
    [worker({ countsImported: true, depth: 9 })],
    { depth: 9, backlog: null },
  ],
  [
    "a long failure on one worker, while another read until recently",
    [worker({ state: "failing", failingMs: 900_000 }), worker({ readAgoMs: 5_000 }, false)],
    { state: "failing", failingMs: 5_000 },
  ],
  [
    "an optional queue that never existed",
    [worker({ state: "missing", isOptional: true, failingMs: 9 })],
    { state: "missing", failingMs: null },
  ],
  [
    "an optional queue that was deleted",
    [worker({ state: "missing", isOptional: true, failingMs: 9, readAgoMs: 20 })],
    { state: "missing", failingMs: 9 },
  ],
])("inputStatusesOf derives a dead-letter source's status from %s", (_, workers, expected) => {
  expect(statusOf(...workers)).toMatchObject(expected);
});

it("inputStatusesOf calls an intake silent only if all of its live workers do", () => {
  const silent = worker({ silentSinceMs: 5 });
  expect(statusOf(silent, silent, worker({}, false))?.silentSinceMs).toBe(5);
  expect(statusOf(silent, worker({}))).not.toHaveProperty("silentSinceMs");
  expect(statusOf({ ...silent, isAlive: false })).not.toHaveProperty("silentSinceMs");
});

it("inputStatusesOf lists an intake reported only by a stopped worker, unless a live worker runs without that intake", () => {
  const stopped = worker({ kind: "intake" }, false);
  expect(inputStatusesOf([], [stopped])).toMatchObject([{ kind: "intake", state: "no-worker" }]);
  expect(inputStatusesOf([], [worker(null), stopped])).toEqual([]);
});
