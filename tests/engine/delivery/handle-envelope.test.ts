import { describe } from "vitest";
import { makeMemoryStores } from "../../../packages/core/src/testing/fixtures/stores/memory-contract-stores.ts";
import { correlationContract } from "./correlation.contract.ts";
import { handleContract } from "./handle-envelope.contract.ts";

describe("the one-shot runner with in-memory stores", () => {
  handleContract({ makeStores: makeMemoryStores });
  correlationContract({ makeStores: makeMemoryStores });
});
