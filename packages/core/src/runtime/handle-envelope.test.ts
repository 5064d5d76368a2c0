import { describe } from "vitest";
import { makeMemoryStores } from "../testing/fixtures/memory-contract-stores.ts";
import { handleContract } from "./handle-envelope.contract.ts";

describe("a single run over memory stores", () => {
  handleContract({ makeStores: makeMemoryStores });
});
