import { afterAll, beforeAll, expect, it } from "vitest";
import { openTestDatabase, type WebTestDatabase } from "../../testing/open-test-database.ts";
import { seedChart, seedEffect, seedInstance } from "../../testing/seed-rows.ts";
import { listTimeline } from "./list-timeline.ts";

let database: WebTestDatabase;

beforeAll(async () => {
  database = await openTestDatabase();
});
afterAll(() => database.drop());

it("listTimeline numbers failed attempts across the retries of a saga step", async () => {
  const { prisma } = database;
  const key = { machineId: "pay", subject: "order-1" };
  const chart = { id: "pay", initial: "idle", states: { idle: {} } };
  const chartId = await seedChart(prisma, { machineId: "pay", chart });
  await seedInstance(prisma, { ...key, chartId });
  for (const earlierAttempts of [0, 1, 2]) {
    const at = new Date(1_796_000_000_000 + earlierAttempts).toISOString();
    await seedEffect(prisma, {
      ...key,
      src: "charge",
      revision: earlierAttempts + 1,
      call: earlierAttempts === 0 ? {} : { earlierAttempts },
      errors: [{ name: "Error", message: "declined", at, attempt: 1 }],
    });
  }
  const { entries } = await listTimeline(prisma, key.subject);
  expect(entries.map(({ detail }) => detail)).toEqual([
    "attempt 1: declined",
    "attempt 2: declined",
    "attempt 3: declined",
  ]);
});

it("masks the error of an attempt that has lost its context with that of the latest attempt", async () => {
  const { prisma } = database;
  const key = { machineId: "mail", subject: "order-2" };
  const chart = { id: "mail", initial: "idle", states: { idle: {} } };
  const chartId = await seedChart(prisma, { machineId: "mail", chart });
  await seedInstance(prisma, { ...key, chartId });
  for (const [at, context] of [{}, { password: "plum orchard" }].entries())
    await seedEffect(prisma, {
      ...key,
      src: "send",
      revision: at + 1,
      idempotencyKey: "one key",
      call: { context },
      errors: [{ name: "Error", message: "refused plum orchard", attempt: 1 }],
    });
  const { entries } = await listTimeline(prisma, key.subject);
  expect(entries.map(({ detail }) => detail)).toEqual(Array(2).fill("attempt 1: refused ***"));
});
