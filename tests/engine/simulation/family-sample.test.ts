// @soak: an imported file sets the size or the seed of these tests.
import { describe } from "vitest";
import { familyContract } from "./families/family.contract.ts";
import { openMemoryBackend } from "./memory-backend.ts";

describe("a sample of random families in memory", () => {
  familyContract({ scenarios: 6, families: 1, hasShares: true }, openMemoryBackend);
});
