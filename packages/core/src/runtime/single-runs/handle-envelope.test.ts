import { describe } from "vitest";
import { makeMemoryStores } from "../../testing/fixtures/stores/memory-contract-stores.ts";
import { correlationContract } from "../delivery/correlation.contract.ts";
import { handleContract } from "./handle-envelope.contract.ts";

describe("the one-shot runner with in-memory stores", () => {
  handleContract({ makeStores: makeMemoryStores });
  correlationContract({ makeStores: makeMemoryStores });
});
