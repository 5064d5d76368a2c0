import { describe } from "vitest";
import { openInMemory } from "../events/installation.ts";
import { undoRulesContract } from "./undo-rules.contract.ts";

describe("undoing a saga, in memory", () => undoRulesContract(openInMemory));
