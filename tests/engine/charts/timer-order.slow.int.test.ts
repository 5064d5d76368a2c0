import { afterAll, beforeAll, describe } from "vitest";
import type { StoresRequest } from "../../../packages/core/src/testing/fixtures/stores/contract-stores.ts";
import { openPostgresContracts } from "../../../packages/core/src/testing/fixtures/stores/postgres-contract-stores.ts";
import { timerOrderContract } from "./timer-order.contract.ts";

describe("timer order over Postgres stores", () => {
  let contracts: Awaited<ReturnType<typeof openPostgresContracts>>;
  beforeAll(async () => {
    contracts = await openPostgresContracts();
  });
  afterAll(() => contracts.close());

  timerOrderContract({ makeStores: (request: StoresRequest) => contracts.makeStores(request) });
});
