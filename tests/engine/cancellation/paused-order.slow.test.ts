import { describe } from "vitest";
import { sized } from "../../../packages/core/src/testing/fixtures/soak.ts";
import { openMemoryBackend } from "../simulation/memory-backend.ts";
import { pausedOrderContract } from "./paused-order.contract.ts";

describe("cancelling a paused order, in memory", () =>
  pausedOrderContract(openMemoryBackend, sized(180, 1_800)));
