import { createClient, createEnvelope, defineProject, defineSaga } from "@sagascope/core";
import { createTestDatabase, type TestDatabase } from "@sagascope/core/internal/testing";
import {
  cancelScheduled,
  fromPgPool,
  fromPrisma,
  publishEvents,
  registerProject,
  scheduleEvents,
} from "@sagascope/core/postgres";
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished } from "vitest";
import type { PrismaClient } from "../generated/client.ts";
import { makePrisma } from "./make-prisma.ts";

let database: TestDatabase;
let prisma: PrismaClient;

beforeAll(async () => {
  database = await createTestDatabase();
  prisma = makePrisma(database.pool);
});
afterAll(async () => {
  await prisma.$disconnect();
  await database.drop();
});
beforeEach(async () => {
  await prisma.event.deleteMany();
  await prisma.scheduledEvent.deleteMany();
  await prisma.setting.deleteMany();
});

class ChangedMind extends Error {}

const envelope = (id: string) =>
  createEnvelope({ type: "order.placed", source: "/shop", subject: "o-1", id, data: { n: 1 } });

/** An application's own write and Sagascope's writes in one transaction. */
function placeOrder(isKept: boolean): Promise<void> {
  return prisma.$transaction(async (tx) => {
    const sql = fromPrisma(tx);
    await tx.setting.create({ data: { key: "order", value: 42 } });
    const envelopes = [envelope("a"), envelope("b")];
    await publishEvents(sql, { topic: "events", envelopes, direction: "published" });
    await scheduleEvents(
      sql,
      [
        { topic: "events", key: "remind", envelope: envelope("c"), delayMs: 60_000 },
        { topic: "events", key: "expire", envelope: envelope("d"), deliverAt: new Date() },
      ],
      "published",
    );
    await cancelScheduled(sql, "events", ["expire"]);
    if (!isKept) throw new ChangedMind();
  });
}

describe("publishing inside prisma.$transaction", () => {
  it("commits with the application's own rows [EXA-09]", async () => {
    await placeOrder(true);

    expect(await prisma.setting.count()).toBe(1);
    expect((await prisma.event.findMany({ orderBy: { seq: "asc" } })).map(({ id }) => id)).toEqual([
      "a",
      "b",
    ]);
    expect(await prisma.scheduledEvent.findMany()).toMatchObject([
      { key: "remind", id: "c", subject: "o-1", direction: "published" },
    ]);
  });

  it("leaves nothing when the transaction is rolled back [OBX-13]", async () => {
    await expect(placeOrder(false)).rejects.toThrow(ChangedMind);

    expect(await prisma.setting.count()).toBe(0);
    expect(await prisma.event.count()).toBe(0);
    expect(await prisma.scheduledEvent.count()).toBe(0);
  });
});

it("the Sagascope client accepts a Prisma transaction as its transaction option, but not the root Prisma client", async () => {
  const order = defineSaga("order")
    .step("pay", { invoke: async () => 1 })
    .machine();
  await registerProject(
    fromPgPool(database.pool),
    defineProject({ name: "shop", machines: [order] }),
  );
  const client = createClient({ databaseUrl: database.url });
  onTestFinished(() => client.close());
  const publication = {
    topic: "events",
    envelopes: [envelope("a")],
    direction: "published",
  } as const;
  const place = (isKept: boolean) =>
    prisma.$transaction(async (transaction) => {
      expect(await client.start(order, "o-1", {}, { transaction })).toEqual({
        alreadyKnown: false,
      });
      await publishEvents(transaction, publication);
      if (!isKept) throw new ChangedMind();
    });

  for (const transaction of [prisma, prisma.$extends({}), fromPrisma(prisma)]) {
    await expect(client.start(order, "o-1", {}, { transaction })).rejects.toThrow(
      /not the root Prisma client|is not open/,
    );
  }
  await expect(publishEvents(prisma, publication)).rejects.toThrow("not the root Prisma client");
  await expect(place(false)).rejects.toThrow(ChangedMind);
  expect(await prisma.event.count()).toBe(0);
  await place(true);
  expect(await prisma.event.count()).toBe(2);
});
