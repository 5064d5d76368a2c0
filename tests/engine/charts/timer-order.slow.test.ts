import { describe } from "vitest";
import { makeMemoryStores } from "../../../packages/core/src/testing/fixtures/stores/memory-contract-stores.ts";
import { timerOrderContract } from "./timer-order.contract.ts";

describe("timer order over memory stores", () => {
  timerOrderContract({ makeStores: makeMemoryStores });
});
