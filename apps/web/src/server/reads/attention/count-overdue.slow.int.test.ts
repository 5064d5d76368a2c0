import { defineProject, defineSaga, RetryPolicy } from "@sagascope/core";
import { countOverdue } from "@sagascope/core/internal";
import { fromPgPool, fromPrismaClient, registerProject } from "@sagascope/core/postgres";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { openTestDatabase, type WebTestDatabase } from "../../testing/open-test-database.ts";
import { seedEffect, seedInstance } from "../../testing/seed-rows.ts";
import { listInstances } from "../instances/list-instances.ts";

let database: WebTestDatabase;
beforeAll(async () => {
  database = await openTestDatabase();
});
afterAll(() => database.drop());

/** Register a two-step saga. @returns its chart id */
async function register(maxAttempts: number): Promise<number> {
  const retry = new RetryPolicy({ maxAttempts, baseMs: 1_000, factor: 1, jitter: "none" });
  const once = new RetryPolicy({ maxAttempts: 1, baseMs: 1_000, jitter: "none" });
  const saga = defineSaga("fulfil", { startEvent: "START" })
    .step("reserve", { invoke: "reserve", compensate: "release", timeoutMs: 5_000, retry })
    .step("ship", { invoke: "ship", timeoutMs: 8_000, retry: once });
  const service = async () => null;
  const services = { reserve: service, release: service, ship: service };
  const [record] = await registerProject(
    fromPgPool(database.pool),
    defineProject({
      name: "shop",
      topics: ["events"],
      routes: [],
      machines: [{ chart: saga.build(), logic: { ...saga.logic(), services } }],
    }),
  );
  return record?.id ?? 0;
}

describe("an instance older than the sum of its timeouts", () => {
  it("counts as overdue unless it is compensating, and stops counting when a new retry policy allows more time", async () => {
    const { prisma } = database;
    const chartId = await register(3); // three 5 s attempts, three 1 s backoffs and 8 s for shipping: 26 s
    const inAnHour = new Date(Date.now() + 3_600_000);
    const seed = async (subject: string, ageMs: number, phase: "running" | "compensating") => {
      await seedInstance(prisma, {
        machineId: "fulfil",
        chartId,
        subject,
        phase,
        states: [phase === "running" ? "steps.ship" : "compensating.reserve"],
        startedAt: new Date(Date.now() - ageMs),
      });
      const call = { machineId: "fulfil", subject, src: "ship", dueAt: inAnHour };
      await seedEffect(prisma, call); // waiting for a retry, so the call itself is not late
    };
    await seed("order-1", 20_000, "running");
    await seed("order-2", 120_000, "running");
    await seed("order-3", 120_000, "compensating");

    expect(await countOverdue(fromPrismaClient(prisma))).toMatchObject([
      { machineId: "fulfil", count: 1 },
    ]);
    const page = { cursor: undefined, limit: 10 };
    const { rows } = await listInstances(prisma, { attention: "overdue" }, page);
    expect(rows.map(({ subject, attention }) => [subject, attention?.kind])).toEqual([
      ["order-2", "overdue"],
    ]);

    expect(await register(50)).toBe(chartId);
    expect(await countOverdue(fromPrismaClient(prisma))).toEqual([]);
  });
});
