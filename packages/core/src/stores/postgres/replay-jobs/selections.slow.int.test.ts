import { afterAll, beforeAll, describe } from "vitest";
import { selectionsContract } from "../../../ports/contracts/selections.contract.ts";
import { sized } from "../../../testing/fixtures/soak.ts";
import type { StoresRequest } from "../../../testing/fixtures/stores/contract-stores.ts";
import { openPostgresContracts } from "../../../testing/fixtures/stores/postgres-contract-stores.ts";

const SEEDS = Array.from({ length: sized(1, 10) }, (_seed, at) => at + 1_001);

describe("bulk replay selections in the Postgres stores", () => {
  let contracts: Awaited<ReturnType<typeof openPostgresContracts>>;
  beforeAll(async () => {
    contracts = await openPostgresContracts();
  });
  afterAll(() => contracts.close());

  selectionsContract(
    { makeStores: (request: StoresRequest) => contracts.makeStores(request) },
    SEEDS,
  );
});
