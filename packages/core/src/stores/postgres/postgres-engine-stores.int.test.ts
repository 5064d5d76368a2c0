import { afterAll, beforeAll, describe } from "vitest";
import { engineStoresContract } from "../../ports/contracts/engine-stores.contract.ts";
import { familyMembersContract } from "../../ports/contracts/family-members.contract.ts";
import { importedLettersContract } from "../../ports/contracts/imported-letters.contract.ts";
import { keyCallsContract } from "../../ports/contracts/key-calls.contract.ts";
import { missedDeadlinesContract } from "../../ports/contracts/missed-deadlines.contract.ts";
import { revivedCallsContract } from "../../ports/contracts/revived-calls.contract.ts";
import { sentLettersContract } from "../../ports/contracts/sent-letters.contract.ts";
import type { StoresRequest } from "../../testing/fixtures/stores/contract-stores.ts";
import { openPostgresContracts } from "../../testing/fixtures/stores/postgres-contract-stores.ts";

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
