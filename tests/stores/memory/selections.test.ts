import { describe } from "vitest";
import { sized } from "../../../packages/core/src/testing/fixtures/soak.ts";
import { makeMemoryStores } from "../../../packages/core/src/testing/fixtures/stores/memory-contract-stores.ts";
import { selectionsContract } from "../contracts/selections.contract.ts";

const SEEDS = Array.from({ length: sized(10, 90) }, (_seed, at) => at + 1);

describe("bulk replay selections in the memory stores", () => {
  selectionsContract({ makeStores: makeMemoryStores }, SEEDS);
});
