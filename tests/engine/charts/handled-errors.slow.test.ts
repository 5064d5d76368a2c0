import { describe } from "vitest";
import { sized } from "../../../packages/core/src/testing/fixtures/soak.ts";
import { openMemoryBackend } from "../simulation/memory-backend.ts";
import { handledErrorsContract } from "./handled-errors.contract.ts";

describe("a machine that handles its errors, in memory", () =>
  handledErrorsContract(openMemoryBackend, sized(100, 3_000)));
