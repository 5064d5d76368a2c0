import { env } from "node:process";
import { expect } from "vitest";
import type { Installation } from "../../events/installation.ts";
import { describeOrder } from "./describe-order.ts";
import { findViolations } from "./judge.ts";
import { play, type Run } from "./play.ts";
import type { Scenario } from "./scenario.ts";

/** The first seed of each test. A failure names its seed. */
export const FIRST_SEED = Number(env.SAGASCOPE_TEST_SEED ?? 1);

/** A failure prints the violations, and the story of the first order that they name. */
export async function check(scenario: Scenario, installation: Installation): Promise<Run> {
  const run = await play(scenario, installation);
  const violations = findViolations(run);
  const [subject] = violations[0]?.match(/o-\d+/) ?? [];
  expect([...violations, ...(subject ? describeOrder(run, subject) : [])].join("\n")).toBe("");
  return run;
}
