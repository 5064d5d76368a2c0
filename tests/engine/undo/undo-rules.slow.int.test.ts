import { describe } from "vitest";
import { openOnPostgres } from "../events/postgres-installation.ts";
import { undoRulesContract } from "./undo-rules.contract.ts";

describe("undoing a saga, on PostgreSQL", () => undoRulesContract(openOnPostgres));
