import { afterAll, beforeAll, expect, it } from "vitest";
import { sized } from "../../../packages/core/src/testing/fixtures/soak.ts";
import { openPostgresContracts } from "../../../packages/core/src/testing/fixtures/stores/postgres-contract-stores.ts";
import { drawMix, findUnfairSlot, singleRun } from "./slot-mixes.ts";

const SEEDS = Array.from({ length: sized(3, 50) }, (_, index) => index + 1);

let contracts: Awaited<ReturnType<typeof openPostgresContracts>>;
beforeAll(async () => {
  contracts = await openPostgresContracts();
});
afterAll(() => contracts.close());

it.each(SEEDS)("free slots go to each limit and each machine in turn, in mix %i", async (seed) => {
  const mix = drawMix(seed);
  const open = singleRun(contracts, (isMet) =>
    expect.poll(isMet, { interval: 2, timeout: 30_000 }).toBe(true),
  );
  expect(await findUnfairSlot(mix, open), JSON.stringify(mix)).toBeUndefined();
});
