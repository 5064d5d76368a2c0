import { describe, expect, it } from "vitest";
import { sized } from "../../../packages/core/src/testing/fixtures/soak.ts";
import { times } from "../simulation/scenario.ts";
import { FAULTS, type Fault, OUTAGE_FAULTS } from "./faults.ts";
import { openInMemory } from "./installation.ts";
import { check, checkOneHour, FIRST_SEED } from "./outages.contract.ts";
import type { Run } from "./play.ts";
import { drawCancellations, drawScenario } from "./scenario.ts";
import { listSituations, SITUATIONS } from "./situations.ts";

const SEEDS = times(sized(4, 60), (at) => FIRST_SEED + at);
/** A provider that asks for more than a minute delays the end itself. */
const HOUR_FAULTS = sized<readonly Fault[]>(
  ["refusesConnections", "hangs"],
  OUTAGE_FAULTS.filter((fault) => !FAULTS[fault].retryAfterMs),
);

describe("outages in memory", { timeout: 300_000 }, () => {
  const occurred = new Set<string>();
  const record = (run: Run): void => {
    for (const situation of listSituations(run)) occurred.add(situation);
  };

  it.for(SEEDS)(
    "orders wait out outages and pauses, spare the provider, and finish by themselves (seed %i)",
    async (seed) => record(await check(drawScenario(seed, 4), await openInMemory())),
  );

  it.for(times(sized(1, 20), (at) => FIRST_SEED + at))(
    "orders that are cancelled while connections are refused need no operator (seed %i)",
    async (seed) => {
      const { letters } = await check(drawCancellations(seed), await openInMemory());
      expect(letters).toEqual([]);
    },
  );

  it.for(HOUR_FAULTS)(
    "twenty orders finish within 90 seconds of an hour's outage, with at most 200 requests and no dead letter (%s)",
    async (fault) => record(await checkOneHour(fault, await openInMemory())),
  );

  it("the runs above have met every situation", () => {
    expect(SITUATIONS.filter((situation) => !occurred.has(situation))).toEqual([]);
  });
});
