import { expect, it } from "vitest";
import type { HoldState } from "../ports/intake-store.ts";
import { planHold } from "./plan-hold.ts";

const HOLD_MS = 20_000;
const MACHINES = [{ machineId: "order", exceptStates: [] }];
const HOUR_MS = 3_600_000;

/** An intake that has just caught up. `run` lets workers report every second. */
function caughtUpIntake() {
  let nowMs = HOUR_MS;
  let state: HoldState | undefined;
  const run = (seconds: number, readers: Record<string, () => number | undefined>): HoldState => {
    for (let second = 0; second < seconds; second += 1) {
      nowMs += 1_000;
      for (const [reader, own] of Object.entries(readers)) {
        const report = { reader, machines: MACHINES, holdMs: HOLD_MS, caughtUpMs: own() };
        state = planHold(state, report, nowMs);
      }
    }
    return state as HoldState;
  };
  const now = (): number => nowMs;
  const { caughtUpMs } = run(2, { a: now, b: now });
  const pass = (ms: number): void => {
    nowMs += ms;
  };
  return { run, now, caughtUpMs, pass };
}
const behind = (): number => 0;
const failing = (): undefined => undefined;

it("waits for the slowest worker, but only briefly for one that cannot reach the broker or has died", () => {
  const { run, now, caughtUpMs } = caughtUpIntake();
  expect(run(8, { b: behind, a: now }).caughtUpMs).toBe(caughtUpMs);
  expect(run(4, { b: failing, a: now }).caughtUpMs).toBe(caughtUpMs);
  expect(run(1, { b: failing, a: now }).caughtUpMs).toBe(now());
  run(1, { b: behind });
  expect(run(4, { a: now }).caughtUpMs).toBeLessThan(now() - 4_000);
  expect(run(1, { a: now }).caughtUpMs).toBe(now());
});

it("does not count an outage towards the bound", () => {
  const { run, pass, caughtUpMs } = caughtUpIntake();
  pass(HOUR_MS);
  expect(run(1, { c: behind })).toMatchObject({ caughtUpMs, waitedMs: 200 });
});

it("reaches the bound although the workers keep crashing", () => {
  const { run, pass } = caughtUpIntake();
  const waits = [..."cdefghijkl"].map((reader) => {
    pass(60_000);
    return run(3, { [reader]: failing }).waitedMs;
  });
  expect(waits.at(-1)).toBeGreaterThanOrEqual(HOLD_MS);
});

it("holds again after the bound once the intake has caught up, or after an outage", () => {
  const { run, pass, now } = caughtUpIntake();
  expect(run(60, { a: failing }).waitedMs).toBeGreaterThanOrEqual(HOLD_MS);
  expect(run(1, { a: now }).waitedMs).toBe(0);
  run(60, { a: failing });
  pass(HOUR_MS);
  expect(run(1, { c: behind }).waitedMs).toBe(0);
});

it("does not extend the bound for an intake that advances but stays behind", () => {
  const { run, now } = caughtUpIntake();
  expect(run(60, { a: () => now() - 30_000 }).waitedMs).toBeGreaterThanOrEqual(HOLD_MS);
});

it("excuses held timers until the hold ends, and no longer", () => {
  const { run, now, caughtUpMs } = caughtUpIntake();
  expect(run(3, { a: behind }).excused).toBeUndefined();
  const held = { fromMs: caughtUpMs, untilMs: now() + 13_000 };
  expect(run(10, { a: behind }).excused).toEqual(held);
  expect(run(90, { a: now }).excused).toMatchObject(held);
  const next = now();
  expect(run(90, { a: failing }).excused).toEqual({
    fromMs: next,
    untilMs: next + HOLD_MS + 2_000,
  });
});
