// The page of an observed order, with the observers that `init` writes.
import { defineProject } from "@sagascope/core";
import { fromPgPool } from "@sagascope/core/postgres";
import { afterAll, beforeAll, expect, it } from "vitest";
import { registerProject } from "../../../../../packages/core/src/stores/postgres/projects/register-project.ts";
import { openTestDatabase, type WebTestDatabase } from "../testing/open-test-database.ts";
import { seedEvent, seedLetter } from "../testing/seed-rows.ts";
import { actorAs, callerAs } from "./testing/caller-as.ts";

const START_MS = Math.floor(Date.now() / 1_000) * 1_000 - 600_000;
const at = (ms: number): Date => new Date(START_MS + ms);
const IMPORT_MS = 300_000;
/** Each event's source, type and time. The source `billing` is also a receiver, and so a real service. */
const EVENTS = [
  ["orders.created", "orders.created", 300],
  ["billing", "payment.failed", 900],
  ["orders.cancelled", "orders.cancelled", 2_000],
] as const;

let database: WebTestDatabase;
const viewer = () => callerAs("viewer", database);

beforeAll(async () => {
  database = await openTestDatabase();
  const observers = EVENTS.map(([source, type]) => ({
    name: source,
    topic: "bus",
    source,
    types: [type],
  }));
  const receivers = [{ name: "billing", topic: "bus", types: ["orders.created"] }];
  await registerProject(
    fromPgPool(database.pool),
    defineProject({ name: "shop", observers, receivers }),
  );
});
afterAll(() => database.drop());

async function seedOrder(subject: string): Promise<void> {
  for (const [source, type, ms] of EVENTS)
    await seedEvent(database.prisma, {
      id: `${subject} ${type}`,
      subject,
      topic: "bus",
      source,
      type,
      machineId: null,
      recordedAt: at(ms),
    });
}

async function seedFailure(subject: string, failedMs: number | undefined): Promise<void> {
  await seedLetter(database.prisma, {
    ...{ id: subject, subject, consumer: "orders.dlq", eventType: "orders.created" },
    ...{
      source: "external",
      machineId: null,
      capturedAt: at(IMPORT_MS),
      lastSeenAt: at(IMPORT_MS),
    },
    errors: [
      {
        name: "Error",
        message: "no stock",
        at: failedMs === undefined ? undefined : at(failedMs).toISOString(),
      },
    ],
  });
}

it("names no sender that is only called after its topic", async () => {
  const subject = "order-1";
  await seedOrder(subject);
  const summary = async () => (await viewer().choreography.path({ subject })).diagnosis?.summary;
  const { entries } = await viewer().subjects.timeline({ subject });
  expect(entries.map(({ actor }) => actor)).toEqual(["", "billing", ""]);
  const seen = await summary();
  await seedFailure(subject, 500);
  for (const text of [seen, await summary()]) {
    expect(text).toContain("payment.failed from billing");
    expect(text).toContain("orders.cancelled");
    expect(text).not.toContain("from orders");
  }
});

it.each([
  ["of its failure", 500, 500, 1],
  ["of its event, if the broker has rounded that of its failure down", 0, 300, 1],
  ["of its import, if the sender's clock is ahead", 2 * IMPORT_MS, IMPORT_MS, 3],
  ["of its import, if it has no other", undefined, IMPORT_MS, 3],
])("shows an imported dead letter at the time %s", async (_, failedMs, shownMs, place) => {
  const subject = `order-failed-${failedMs}`;
  await seedOrder(subject);
  await seedFailure(subject, failedMs);
  const { entries } = await viewer().subjects.timeline({ subject });
  expect(entries[place]).toMatchObject({ kind: "letter", at: at(shownMs) });
});

it("shows a limited role nothing of such an order", async () => {
  const subject = "order-2";
  await seedOrder(subject);
  const actor = { ...actorAs("viewer"), machines: ["other"] };
  const { subjects } = callerAs("viewer", { ...database, actor });
  expect((await subjects.timeline({ subject })).entries).toEqual([]);
});
