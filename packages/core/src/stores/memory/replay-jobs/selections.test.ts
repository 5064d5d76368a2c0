import { describe } from "vitest";
import { selectionsContract } from "../../../ports/contracts/selections.contract.ts";
import { sized } from "../../../testing/fixtures/soak.ts";
import { makeMemoryStores } from "../../../testing/fixtures/stores/memory-contract-stores.ts";

const SEEDS = Array.from({ length: sized(10, 90) }, (_seed, at) => at + 1);

describe("bulk replay selections in the memory stores", () => {
  selectionsContract({ makeStores: makeMemoryStores }, SEEDS);
});
