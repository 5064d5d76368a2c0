import { readFileSync } from "node:fs";
import { createEnvelope, createMessage, defineProject } from "@sagascope/core";
import { createTestDatabase, type TestDatabase } from "@sagascope/core/internal/testing";
import {
  DEFAULT_OUTBOX_TABLE,
  fromPg,
  fromPgPool,
  postgresOutbox,
  publishEvents,
  publishMessages,
  registerProject,
} from "@sagascope/core/postgres";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { runInProcess } from "./testing/run-in-process.ts";

let database: TestDatabase;

beforeAll(async () => {
  database = await createTestDatabase();
  const project = defineProject({
    name: "shop",
    topics: [{ name: "events", onUnknown: "ignore" }],
    machines: [],
    routes: [],
    relays: [{ name: "copy", topic: "events", publish: async () => undefined }],
  });
  await registerProject(fromPgPool(database.pool), project);
  await database.pool.query(`
    CREATE TABLE sagascope.event_old PARTITION OF sagascope.event FOR VALUES FROM ('2020-01-01Z') TO ('2020-01-02Z')`);
  await publish("waits", "events");
  await publish("over", "elsewhere");
  await database.pool.query("UPDATE sagascope.event SET recorded_at = '2020-01-01T12:00Z'");
  await database.pool.query("UPDATE sagascope.delivery SET event_at = '2020-01-01T12:00Z'");
});
afterAll(() => database.drop());

const publish = (id: string, topic: string) =>
  publishEvents(fromPg(database.pool), {
    topic,
    envelopes: [createEnvelope({ type: "t", source: "/test", id, subject: id })],
    direction: "received",
  });

const sagascope = (...argv: readonly string[]) => runInProcess(database.url, argv);

describe("sagascope outbox stats", () => {
  it("reports each consumer's backlog and its age, as text and as JSON [OBX-44]", async () => {
    const { out } = await sagascope("outbox", "stats", "--json");
    expect(JSON.parse(out)).toMatchObject({
      rows: [
        { topic: "events", project: "shop", sink: "copy", kind: "relay", waiting: 1, retrying: 0 },
      ],
      isCut: false,
      letters: [],
      scheduled: { waiting: 0, due: 0, isCut: false, nextDueAt: null },
    });
    const text = (await sagascope("outbox", "stats")).out;
    expect(text).toMatch(/^TOPIC +CONSUMER +PENDING +RETRYING +OLDEST$/m);
    expect(text).toContain("relay shop/copy");
    expect(text).toContain("open dead letters: 0");
    expect(text).toMatch(/stored: events .* in \d+ partitions/);
  });
});

describe("sagascope outbox dead-letters", () => {
  it("lists the dead letters of the default outbox table or of a named one", async () => {
    expect((await sagascope("outbox", "dead-letters")).out).toMatch(
      /^no open dead letters in sagascope\.outbox_\w+\n.*--table.*--dead-letter-table/,
    );
    const storage = postgresOutbox(fromPgPool(database.pool), DEFAULT_OUTBOX_TABLE);
    await publishMessages(fromPg(database.pool), DEFAULT_OUTBOX_TABLE, [
      createMessage({ topic: "mail", key: "k", body: "x" }),
    ]);
    const claim = { owner: "test", limit: 1, leaseMs: 60_000, order: "strict" } as const;
    const [receipt] = await storage.claim(claim);
    if (receipt === undefined) throw new Error("nothing claimed");
    const letter = { reason: "rejected", counts: true, isResolved: false } as const;
    await storage.deadLetter([{ ...letter, receipt, error: "no: password=hunter2" }]);

    const { out } = await sagascope("outbox", "dead-letters", "--json");
    expect(JSON.parse(out)).toMatchObject({
      count: 1,
      letters: [{ id: receipt.id, topic: "mail", key: "k", attempts: 1, reason: "rejected" }],
    });
    expect(out).not.toContain("hunter2");
    expect((await sagascope("outbox", "dead-letters")).out).toContain("rejected");

    const named = ["outbox", "dead-letters", "--table", DEFAULT_OUTBOX_TABLE.name];
    expect((await sagascope(...named)).out).toMatch(
      /^no open dead letters in sagascope\.outbox_message\n.*--dead-letter-table/,
    );
  });

  it("reads the table of the Prisma example, in a database without Sagascope's tables", async () => {
    const shop = await createTestDatabase({ migrated: false });
    onTestFinished(() => shop.drop());
    const example = "../../../../examples/outbox-prisma/migrations/1_init/migration.sql";
    await shop.pool.query(readFileSync(new URL(example, import.meta.url), "utf8"));
    await shop.pool.query(`
      INSERT INTO "OutboxMessage" (topic, "orderKey", payload, headers, status, "lastError")
      VALUES ('mail', 'ada', '{}', '{"sagascope-message-id": "m-1"}', 'dead', 'Error: bounced')`);
    const list = (...more: readonly string[]) =>
      runInProcess(shop.url, ["outbox", "dead-letters", "--table", "OutboxMessage", ...more]);
    const row = /^1 +mail +ada .* m-1 +Error: bounced$/m;
    expect((await list()).out).toMatch(row);

    await shop.pool.query('ALTER TABLE "OutboxMessage" ADD "idempotencyKey" text');
    expect((await list()).remarks).toContain("lacks the column key");
    expect((await list("--columns", "key=orderKey")).out).toMatch(row);
    expect(await list("--columns", "orderKey")).toMatchObject({ code: 2 });
  });

  it("rejects a table that does not exist or has an invalid name, and rejects --dead-letter-table without --table", async () => {
    const absent = await sagascope("outbox", "dead-letters", "--table", "shop.nothing");
    expect(absent.code).not.toBe(0);
    expect(absent.remarks).toContain('"shop"."nothing" does not exist');
    const injected = await sagascope("outbox", "dead-letters", "--table", "x; DROP TABLE y");
    expect(injected.code).not.toBe(0);
    expect(injected.remarks).toContain("table must be letters");
    const alone = await sagascope("outbox", "dead-letters", "--dead-letter-table", "x");
    expect(alone).toMatchObject({ code: 2 });
  });
});

describe("sagascope retention purge", () => {
  const stored = async () =>
    (await database.pool.query("SELECT id FROM sagascope.event ORDER BY seq")).rows.map(
      ({ id }) => id,
    );

  it("is a dry run by default, and deletes only when confirmed with a reason [OPS-04]", async () => {
    const dry = await sagascope("retention", "purge", "--events", "30d", "--json");
    expect(JSON.parse(dry.out)).toMatchObject({
      dryRun: true,
      purged: [{ name: "event_old", kept: 1 }],
    });
    for (const [args, expected] of [
      [["--no-dry-run"], "--yes"],
      [["--no-dry-run", "--yes"], "--reason"],
    ] as const) {
      const refused = await sagascope("retention", "purge", "--events", "30d", ...args);
      expect(refused).toMatchObject({ code: 2, out: "" });
      expect(refused.remarks).toContain(expected);
    }
    expect(await stored()).toEqual(["waits", "over"]);

    const done = await sagascope(
      ...["retention", "purge", "--events", "30d", "--no-dry-run", "--yes", "--reason", "disk"],
    );
    expect(done.out).toContain("dropped");
    expect(await stored()).toEqual(["waits"]);
    const audit = JSON.parse((await sagascope("audit", "list", "--json")).out).audit;
    expect(audit).toMatchObject([
      {
        action: "purge",
        outcome: "done",
        reason: "disk",
        detail: { purged: [{ name: "event_old", rows: 1, kept: 1 }] },
      },
      { action: "purge", outcome: "started", detail: { keepMs: { events: 30 * 86_400_000 } } },
    ]);
    expect((await sagascope("audit", "verify")).code).toBe(0);
  });

  it.each([
    ["no data selected", [], "--events"],
    ["an invalid age", ["--events", "old"], "--events"],
    ["less than a day", ["--history", "1h"], "history"],
  ])("exits with 2 for invalid options: %s", async (_case, args, expected) => {
    const refused = await sagascope("retention", "purge", ...args);
    expect(refused.code).toBe(2);
    expect(refused.remarks).toContain(expected);
  });
});
