import { describe } from "vitest";
import { selectionsContract } from "../../../engine/selections.contract.ts";
import { makeMemoryStores } from "../../../testing/memory-contract-stores.ts";
import { sized } from "../../../testing/soak.ts";

const SEEDS = Array.from({ length: sized(10, 90) }, (_seed, at) => at + 1);

describe("selections of the memory stores", () => {
  selectionsContract({ makeStores: makeMemoryStores }, SEEDS);
});
