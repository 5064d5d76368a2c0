import { describe, onTestFinished } from "vitest";
import { openPostgresBackend } from "../simulation/postgres-backend.ts";
import { unseenReportsContract } from "./unseen-reports.contract.ts";

describe("a late report and an unbound resolution, on PostgreSQL", () =>
  unseenReportsContract(async () => {
    const backend = await openPostgresBackend();
    onTestFinished(backend.close);
    return backend;
  }));
