import { describe } from "vitest";
import { openMemoryBackend } from "../simulation/memory-backend.ts";
import { secondStartsContract } from "./second-starts.contract.ts";

describe("a second start, in memory", () => secondStartsContract(openMemoryBackend));
