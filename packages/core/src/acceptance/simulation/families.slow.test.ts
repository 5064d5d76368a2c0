import { describe } from "vitest";
import { sized } from "../../testing/fixtures/soak.ts";
import { familyContract } from "./families/family.contract.ts";
import { openMemoryBackend } from "./memory-backend.ts";

describe("random families in memory", () => {
  familyContract({ scenarios: sized(30, 2_000), families: 1 }, openMemoryBackend);
});
