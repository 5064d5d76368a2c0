import { env } from "node:process";
import { expect } from "vitest";
import type { Installation } from "./installation.ts";
import { judge } from "./oracle.ts";
import { play } from "./play.ts";
import { drawScenario } from "./scenario.ts";

/** The first seed of each test. A failure names its seed. */
export const FIRST_SEED = Number(env.SAGASCOPE_TEST_SEED ?? 1);

/**
 * Play a seed's machines with four orders each, and require every history to fit the model.
 *
 * @returns the rules that have applied
 */
export async function checkSeed(
  seed: number,
  machineCount: number,
  installation: Installation,
): Promise<readonly string[]> {
  const verdicts = (await play(drawScenario(seed, machineCount, 4), installation)).map(judge);
  const violations = verdicts.flatMap(({ violation }) => violation ?? []);
  expect(violations.map((violation) => `seed ${seed}, ${violation}`).join("\n\n")).toBe("");
  return verdicts.flatMap(({ situations }) => situations);
}
