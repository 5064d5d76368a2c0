import { env } from "node:process";
import { expect } from "vitest";
import { type Fault, MINUTE, SECOND } from "./faults.ts";
import type { Installation } from "./installation.ts";
import { findViolations } from "./oracle.ts";
import { play, type Run } from "./play.ts";
import { type Scenario, scriptOneHour } from "./scenario.ts";

/** The first seed of each test. A failure names its seed. */
export const FIRST_SEED = Number(env.SAGASCOPE_TEST_SEED ?? 1);

export async function check(
  scenario: Scenario,
  installation: Installation,
  afterTick?: (nowMs: number) => Promise<void>,
): Promise<Run> {
  const run = await play(scenario, installation, afterTick);
  expect(findViolations(run).join("\n")).toBe("");
  return run;
}

/** Require that twenty orders survive an outage of one hour with few requests, and finish soon after it. */
export async function checkOneHour(
  fault: Fault,
  installation: Installation,
  afterTick?: (nowMs: number) => Promise<void>,
): Promise<Run> {
  const run = await check(scriptOneHour(fault), installation, afterTick);
  const { requests, letters } = run;
  const confirmed = requests.filter(({ path }) => path === "confirm");
  expect(requests.filter(({ path }) => path === "book").length).toBeLessThanOrEqual(200);
  expect(letters).toEqual([]);
  expect(confirmed).toHaveLength(20);
  expect(Number(confirmed.at(-1)?.atMs) - 60 * MINUTE).toBeLessThanOrEqual(90 * SECOND);
  return run;
}
