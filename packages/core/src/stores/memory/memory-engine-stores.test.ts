import { describe } from "vitest";
import { engineStoresContract } from "../../ports/contracts/engine-stores.contract.ts";
import { familyMembersContract } from "../../ports/contracts/family-members.contract.ts";
import { importedLettersContract } from "../../ports/contracts/imported-letters.contract.ts";
import { keyCallsContract } from "../../ports/contracts/key-calls.contract.ts";
import { missedDeadlinesContract } from "../../ports/contracts/missed-deadlines.contract.ts";
import { revivedCallsContract } from "../../ports/contracts/revived-calls.contract.ts";
import { sentLettersContract } from "../../ports/contracts/sent-letters.contract.ts";
import { makeMemoryStores } from "../../testing/fixtures/stores/memory-contract-stores.ts";

describe("memoryEngineStores", () => {
  engineStoresContract({ makeStores: makeMemoryStores });
  importedLettersContract({ makeStores: makeMemoryStores });
  keyCallsContract({ makeStores: makeMemoryStores });
  missedDeadlinesContract({ makeStores: makeMemoryStores });
  revivedCallsContract({ makeStores: makeMemoryStores });
  familyMembersContract({ makeStores: makeMemoryStores });
  sentLettersContract({ makeStores: makeMemoryStores });
});
