import { describe } from "vitest";
import { openOnPostgres } from "../events/postgres-installation.ts";
import { recordedUndosContract } from "./recorded-undos.contract.ts";

describe("recording an undo by hand, on PostgreSQL", () => recordedUndosContract(openOnPostgres));
