import { describe } from "vitest";
import { familyContract } from "./families/family.contract.ts";
import { openMemoryBackend } from "./memory-backend.ts";

describe("a sample of random families in memory", () => {
  familyContract({ scenarios: 6, families: 1, hasShares: true }, openMemoryBackend);
});
