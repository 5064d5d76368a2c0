import { afterAll, beforeAll, describe } from "vitest";
import type { StoresRequest } from "../../../packages/core/src/testing/fixtures/stores/contract-stores.ts";
import { openPostgresContracts } from "../../../packages/core/src/testing/fixtures/stores/postgres-contract-stores.ts";
import { engineStoresContract } from "../contracts/engine-stores.contract.ts";
import { familyMembersContract } from "../contracts/family-members.contract.ts";
import { importedLettersContract } from "../contracts/imported-letters.contract.ts";
import { keyCallsContract } from "../contracts/key-calls.contract.ts";
import { missedDeadlinesContract } from "../contracts/missed-deadlines.contract.ts";
import { revivedCallsContract } from "../contracts/revived-calls.contract.ts";
import { sentLettersContract } from "../contracts/sent-letters.contract.ts";

describe("postgresEngineStores", () => {
  let contracts: Awaited<ReturnType<typeof openPostgresContracts>>;
  beforeAll(async () => {
    contracts = await openPostgresContracts();
  });
  afterAll(() => contracts.close());

  engineStoresContract({ makeStores: (request: StoresRequest) => contracts.makeStores(request) });
  importedLettersContract({ makeStores: (request) => contracts.makeStores(request) });
  keyCallsContract({ makeStores: (request) => contracts.makeStores(request) });
  missedDeadlinesContract({ makeStores: (request) => contracts.makeStores(request) });
  revivedCallsContract({ makeStores: (request) => contracts.makeStores(request) });
  familyMembersContract({ makeStores: (request) => contracts.makeStores(request) });
  sentLettersContract({ makeStores: (request) => contracts.makeStores(request) });
});
