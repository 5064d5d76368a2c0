import { describe } from "vitest";
import { sized } from "../../testing/fixtures/soak.ts";
import { openMemoryBackend } from "./memory-backend.ts";
import { simulationContract } from "./simulation.contract.ts";

describe("random sagas in memory", () => {
  simulationContract({ scenarios: sized(1, 8), orders: sized(150, 200) }, openMemoryBackend);
});
