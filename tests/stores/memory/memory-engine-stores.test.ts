import { describe } from "vitest";
import { makeMemoryStores } from "../../../packages/core/src/testing/fixtures/stores/memory-contract-stores.ts";
import { engineStoresContract } from "../contracts/engine-stores.contract.ts";
import { familyMembersContract } from "../contracts/family-members.contract.ts";
import { importedLettersContract } from "../contracts/imported-letters.contract.ts";
import { keyCallsContract } from "../contracts/key-calls.contract.ts";
import { missedDeadlinesContract } from "../contracts/missed-deadlines.contract.ts";
import { revivedCallsContract } from "../contracts/revived-calls.contract.ts";
import { sentLettersContract } from "../contracts/sent-letters.contract.ts";

describe("memoryEngineStores", () => {
  engineStoresContract({ makeStores: makeMemoryStores });
  importedLettersContract({ makeStores: makeMemoryStores });
  keyCallsContract({ makeStores: makeMemoryStores });
  missedDeadlinesContract({ makeStores: makeMemoryStores });
  revivedCallsContract({ makeStores: makeMemoryStores });
  familyMembersContract({ makeStores: makeMemoryStores });
  sentLettersContract({ makeStores: makeMemoryStores });
});
