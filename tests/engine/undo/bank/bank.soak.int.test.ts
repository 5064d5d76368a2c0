import { it, onTestFinished } from "vitest";
import { createClient } from "../../../../packages/core/src/stores/create-client.ts";
import { sized } from "../../../../packages/core/src/testing/fixtures/soak.ts";
import { openOnPostgres } from "../../events/postgres-installation.ts";
import type { PostgresBackend } from "../../simulation/postgres-backend.ts";
import { PROJECT } from "../../simulation/project.ts";
import { times } from "../../simulation/scenario.ts";
import { check, FIRST_SEED } from "./bank.contract.ts";
import { drawScenario } from "./scenario.ts";

/**
 * A client answers `pending` at once if no worker holds a lease, which is the case after each jump of the simulated clock.
 * A lease on a shard that no subject belongs to keeps it waiting, so that the judge can check every answer.
 */
async function connectPatientClient({ url, pool }: PostgresBackend) {
  await pool.query(
    `INSERT INTO sagascope.lane_shard (project, shard, owner, leased_until)
     VALUES ($1, 64, 'no worker', clock_timestamp() + interval '10 years')`,
    [PROJECT],
  );
  return createClient({ databaseUrl: url });
}

it.for(times(sized(1, 12), (at) => FIRST_SEED + at))(
  "on PostgreSQL, nothing is refunded twice, an accepted undo leaves no effect, and a refused one causes no call (seed %i)",
  { timeout: 900_000 },
  async (seed) => {
    const installation = await openOnPostgres(connectPatientClient);
    onTestFinished(installation.close);
    await check(drawScenario(seed, sized(4, 8), sized(12, 48)), installation);
  },
);
