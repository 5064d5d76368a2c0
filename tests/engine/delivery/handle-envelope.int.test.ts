import { afterAll, beforeAll, describe } from "vitest";
import type { StoresRequest } from "../../../packages/core/src/testing/fixtures/stores/contract-stores.ts";
import { openPostgresContracts } from "../../../packages/core/src/testing/fixtures/stores/postgres-contract-stores.ts";
import { correlationContract } from "./correlation.contract.ts";
import { handleContract } from "./handle-envelope.contract.ts";

describe("the one-shot runner with Postgres stores", () => {
  let contracts: Awaited<ReturnType<typeof openPostgresContracts>>;
  beforeAll(async () => {
    contracts = await openPostgresContracts();
  });
  afterAll(() => contracts.close());

  handleContract({ makeStores: (request: StoresRequest) => contracts.makeStores(request) });
  correlationContract({ makeStores: (request: StoresRequest) => contracts.makeStores(request) });
});
