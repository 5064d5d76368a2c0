import { describe } from "vitest";
import { sized } from "../../../packages/core/src/testing/fixtures/soak.ts";
import { openMemoryBackend } from "../simulation/memory-backend.ts";
import { actionOrderContract } from "./action-order.contract.ts";

describe("the order of actions, in memory", () =>
  actionOrderContract(openMemoryBackend, sized(15, 2_000)));
