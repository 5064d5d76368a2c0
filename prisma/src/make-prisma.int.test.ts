import { createTestDatabase, type TestDatabase } from "@sagascope/core/internal/testing";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { makePrisma } from "./make-prisma.ts";

describe("makePrisma", () => {
  let database: TestDatabase;

  beforeAll(async () => {
    database = await createTestDatabase();
  });
  afterAll(() => database.drop());

  it("uses the caller's pool to access the sagascope schema, and leaves the pool open on disconnect", async () => {
    const prisma = makePrisma(database.pool);
    await prisma.topic.create({ data: { name: "commands", project: "fulfilment" } });
    await prisma.$disconnect();

    const { rows } = await database.pool.query("SELECT name, project FROM sagascope.topic");
    expect(rows).toEqual([{ name: "commands", project: "fulfilment" }]);
  });

  it("creates its own pool when given a connection string", async () => {
    const prisma = makePrisma(database.url);

    expect(await prisma.user.count()).toBe(0);
    await prisma.$disconnect();
  });
});
