import { afterAll, beforeAll, expect, it } from "vitest";
import { sized } from "../../../packages/core/src/testing/fixtures/soak.ts";
import { openPostgresContracts } from "../../../packages/core/src/testing/fixtures/stores/postgres-contract-stores.ts";
import { findMisorderedCall, SHAPE_COUNT } from "./priority-mixes.ts";

const SEEDS = Array.from({ length: sized(1, 8) * SHAPE_COUNT }, (_, index) => index + 1);

let contracts: Awaited<ReturnType<typeof openPostgresContracts>>;
beforeAll(async () => {
  contracts = await openPostgresContracts();
});
afterAll(() => contracts.close());

it.each(SEEDS)(
  "free slots go to higher priorities first, and no call starves, in mix %i",
  async (seed) => {
    expect(await findMisorderedCall(contracts, seed)).toBeUndefined();
  },
);
