import { afterAll, beforeAll, describe } from "vitest";
import { sized } from "../../../packages/core/src/testing/fixtures/soak.ts";
import type { StoresRequest } from "../../../packages/core/src/testing/fixtures/stores/contract-stores.ts";
import { openPostgresContracts } from "../../../packages/core/src/testing/fixtures/stores/postgres-contract-stores.ts";
import { selectionsContract } from "../contracts/selections.contract.ts";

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
