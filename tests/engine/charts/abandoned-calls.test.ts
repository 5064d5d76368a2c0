import { describe } from "vitest";
import { openMemoryBackend } from "../simulation/memory-backend.ts";
import { abandonedCallsContract } from "./abandoned-calls.contract.ts";

describe("a machine's abandoned call, in memory", () => abandonedCallsContract(openMemoryBackend));
