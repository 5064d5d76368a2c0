import { it, onTestFinished } from "vitest";
import { sized } from "../../../packages/core/src/testing/fixtures/soak.ts";
import { times } from "../simulation/scenario.ts";
import { checkSeed, FIRST_SEED } from "./events.contract.ts";
import { openOnPostgres } from "./postgres-installation.ts";

it.for(times(sized(1, 12), (at) => FIRST_SEED + at))(
  "on PostgreSQL, each event is taken once, ignored by a rule or reported, and its sender is told which (seed %i)",
  { timeout: 300_000 },
  async (seed) => {
    const installation = await openOnPostgres();
    onTestFinished(installation.close);
    await checkSeed(seed, sized(6, 9), installation);
  },
);
