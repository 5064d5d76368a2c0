import { describe } from "vitest";
import { openInMemory } from "../events/installation.ts";
import { recordedUndosContract } from "./recorded-undos.contract.ts";

describe("recording an undo by hand, in memory", () => recordedUndosContract(openInMemory));
