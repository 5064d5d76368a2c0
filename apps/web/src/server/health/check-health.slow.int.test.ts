import { makePrisma, type PrismaClient } from "@sagascope/database";
import { checkSchema } from "@sagascope/database/schema-check";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { openTestDatabase, type WebTestDatabase } from "../testing/open-test-database.ts";
import { seedInputs } from "../testing/seed-inputs.ts";
import { seedWorker } from "../testing/seed-rows.ts";
import { checkHealth } from "./check-health.ts";

/** A generous timeout, because the first query on a new connection can be slow on a busy machine. */
const TIMEOUT_MS = 60_000;

let database: WebTestDatabase;
beforeAll(async () => {
  database = await openTestDatabase();
});
afterAll(() => database.drop());

const sources = () => ({
  prisma: database.prisma,
  findDifferences: () => checkSchema(database.pool),
});
const noDifferences = async () => [];

describe("checkHealth", () => {
  it("reports unavailable until a worker is alive", async () => {
    expect(await checkHealth(sources(), TIMEOUT_MS)).toMatchObject({
      status: "unavailable",
      missing: "worker",
    });
    await seedWorker(database.prisma);
    expect(await checkHealth(sources(), TIMEOUT_MS)).toEqual({
      status: "ok",
      database: "ok",
      worker: { alive: 1 },
      schema: { differences: [] },
    });
  });

  it("reports degraded when a dead-letter source is failing, and counts the source without naming it", async () => {
    await seedInputs(database.pool, [{ name: "billing", state: "failing" }]);
    const health = await checkHealth(sources(), TIMEOUT_MS);
    await database.pool.query(
      "DELETE FROM sagascope.letter_source; DELETE FROM sagascope.worker WHERE project = 'ops'",
    );
    expect(health).toMatchObject({ status: "degraded", failingInputs: 1 });
    expect(JSON.stringify(health)).not.toContain("billing");
  });

  it("reports an unreachable database", async () => {
    const nowhere = makePrisma("postgresql://nobody@127.0.0.1:1/none");
    expect(await checkHealth({ prisma: nowhere, findDifferences: noDifferences })).toMatchObject({
      missing: "database",
      database: "unreachable",
    });
    await nowhere.$disconnect();
  });

  it("reports the database as missing when its query times out", async () => {
    const silent = { $queryRaw: () => new Promise(() => {}) } as unknown as PrismaClient;
    const unanswered = { prisma: silent, findDifferences: noDifferences };
    expect(await checkHealth(unanswered, 1)).toMatchObject({ missing: "database" });
  });

  it("lists every schema difference, and reports unavailable only if a schema object is missing [OBX-32]", async () => {
    await database.pool.query("ALTER TABLE sagascope.topic ADD notes text");
    expect(await checkHealth(sources(), TIMEOUT_MS)).toMatchObject({
      status: "ok",
      schema: { differences: [{ kind: "extra", what: "column topic.notes" }] },
    });
    await database.pool.query(
      "DROP INDEX sagascope.timer_due_idx; DROP TABLE sagascope.worker CASCADE",
    );
    expect(await checkHealth(sources(), TIMEOUT_MS)).toMatchObject({
      status: "unavailable",
      missing: "schema",
      database: "ok",
      schema: {
        differences: [
          { kind: "missing", what: "index timer.timer_due_idx" },
          { kind: "missing", what: "table worker" },
          { kind: "extra", what: "column topic.notes" },
        ],
      },
    });
  });
});
