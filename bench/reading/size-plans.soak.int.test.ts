import { countStuck } from "@sagascope/core/internal";
import { createTestDatabase, type TestDatabase } from "@sagascope/core/internal/testing";
import { fromPg } from "@sagascope/core/postgres";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { checkEngine } from "../../apps/worker/src/services/doctor/check-engine.ts";
import { seedShop } from "../seeding/seed-shop.ts";
import { openFirstScreen } from "./measure-refreshes.ts";

const [SMALL, LARGE] = [3_000, 30_000];
/** Leaves room for the indexes and timers of the sleeping sagas, but not for their rows. */
const BLOCKS_PER_SAGA_MAX = 0.025;

type Request = Parameters<ReturnType<typeof openFirstScreen>["measureOne"]>[0];

const REQUESTS: Readonly<Record<string, Request>> = {
  "incidents.list": (api) => api.incidents.list({}),
  // The overview also reads the sagas that ended in its range, up to a limit above these sizes.
  "overview.get": (api) => api.overview.get({ range: "1h" }),
  doctor: (_api, pool) => checkEngine(fromPg(pool)),
};

let small: TestDatabase;
let large: TestDatabase;

beforeAll(async () => {
  [small, large] = [await createTestDatabase(), await createTestDatabase()];
  await seedShop(small.url, small.pool, SMALL);
  await seedShop(large.url, large.pool, LARGE);
}, 300_000);
afterAll(() => Promise.all([small.drop(), large.drop()]));

async function blocksOf({ url }: TestDatabase, request: Request): Promise<number> {
  const screen = openFirstScreen(url, { tabs: 1 });
  return screen.measureOne(request).finally(screen.close);
}

async function expectLittleGrowth(request: Request): Promise<void> {
  const added = (await blocksOf(large, request)) - (await blocksOf(small, request));
  expect(added).toBeLessThan(BLOCKS_PER_SAGA_MAX * (LARGE - SMALL));
}

describe("with ten times the sagas of a healthy shop", () => {
  it.each(Object.entries(REQUESTS))("%s reads few more blocks", (_name, request) =>
    expectLittleGrowth(request),
  );

  it.each(Object.entries(REQUESTS))(
    "%s reads few more blocks after a deploy whose version has no sagas yet",
    async (name, request) => {
      for (const { pool } of [small, large])
        await pool.query(
          `WITH added AS (
             INSERT INTO sagascope.machine_version (project, machine_id, version, structure_hash, content_hash, chart)
             SELECT project, machine_id, $1, structure_hash, $1, chart FROM sagascope.machine_version WHERE machine_id = 'order' LIMIT 1
             RETURNING id)
           UPDATE sagascope.machine SET chart_id = (TABLE added) WHERE machine_id = 'order'`,
          [name],
        );
      await expectLittleGrowth(request);
    },
  );

  it.each([3, 2_000])(
    "the %i sleeping sagas that have lost their timer are stuck",
    async (count) => {
      await large.pool.query(
        `DELETE FROM sagascope.timer WHERE subject IN (
         SELECT subject FROM sagascope.instance WHERE machine_id = 'loan' ORDER BY subject LIMIT $1)`,
        [count],
      );
      expect(await countStuck(fromPg(large.pool))).toMatchObject([
        { machineId: "loan", states: ["steps.term"], gaveUp: false, count, unreported: count },
      ]);
    },
  );
});
