import { describe } from "vitest";
import { sized } from "../../testing/fixtures/soak.ts";
import { familyContract } from "./families/family.contract.ts";
import { openMemoryBackend } from "./memory-backend.ts";
import { simulationContract } from "./simulation.contract.ts";

describe("random sagas in memory", () => {
  simulationContract({ scenarios: sized(1, 50), orders: sized(150, 200) }, openMemoryBackend);
});

describe("random families in memory", () => {
  familyContract({ scenarios: sized(30, 2_000), families: 1 }, openMemoryBackend);
});
