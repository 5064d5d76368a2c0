import { describe } from "vitest";
import { makeMemoryStores } from "../../../packages/core/src/testing/fixtures/stores/memory-contract-stores.ts";
import { engineStoresContract } from "../contracts/engine-stores.contract.ts";

describe("memoryEngineStores", () => {
  engineStoresContract({ makeStores: makeMemoryStores });
});
