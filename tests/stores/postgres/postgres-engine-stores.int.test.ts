import { afterAll, beforeAll, describe } from "vitest";
import type { StoresRequest } from "../../../packages/core/src/testing/fixtures/stores/contract-stores.ts";
import { openPostgresContracts } from "../../../packages/core/src/testing/fixtures/stores/postgres-contract-stores.ts";
import { engineStoresContract } from "../contracts/engine-stores.contract.ts";

describe("postgresEngineStores", () => {
  let contracts: Awaited<ReturnType<typeof openPostgresContracts>>;
  beforeAll(async () => {
    contracts = await openPostgresContracts();
  });
  afterAll(() => contracts.close());

  engineStoresContract({ makeStores: (request: StoresRequest) => contracts.makeStores(request) });
});
