import { createEnvelope, defineProject } from "@sagascope/core";
import { fromPgPool, publishEvents, registerProject } from "@sagascope/core/postgres";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { purge } from "../../../../../../packages/core/src/stores/postgres/retention/purge.ts";
import { tablesMentioning } from "../../../../../../packages/core/src/testing/fixtures/postgres/tables-mentioning.ts";
import { openTestDatabase, type WebTestDatabase } from "../../testing/open-test-database.ts";
import { seedLetter } from "../../testing/seed-rows.ts";
import { createCallerFactory } from "../../trpc/init.ts";
import { appRouter } from "../../trpc/router.ts";
import { actorAs, callerAs, contextAs } from "../../trpc/testing/caller-as.ts";

const SECRETS = { card: "4111 1111 1111 1111", password: "hunter two", shoeSize: "size of a shoe" };
const TYPE = "parcel.scanned";

let database: WebTestDatabase;
const admin = () => callerAs("admin", database);

beforeAll(async () => {
  database = await openTestDatabase();
  process.env.DATABASE_URL = database.url;
  process.env.BETTER_AUTH_SECRET = "a secret of a test that is long enough";
  const chart = { id: "refund", initial: "a", states: { a: { on: { "refund.asked": "a" } } } };
  await registerProject(
    fromPgPool(database.pool),
    defineProject({
      name: "shop",
      machines: [{ chart }],
      routes: [{ topic: "bus", type: "refund.asked", machine: "refund" }],
      observers: [{ name: "carrier", topic: "bus", types: [TYPE] }],
      redaction: { extraKeys: ["shoeSize"] },
    }),
  );
});
afterAll(() => database.drop());

async function observe(subject: string | undefined, data: Record<string, string>): Promise<string> {
  const envelope = createEnvelope({ type: TYPE, source: "/external", subject, data });
  const events = { topic: "bus", envelopes: [envelope], direction: "received" } as const;
  await publishEvents(fromPgPool(database.pool), events);
  return envelope.id;
}

/** Everything that the console shows of a subject and its event. A refusal shows nothing. */
async function shownTo(api: ReturnType<typeof admin>, subject: string, id: string) {
  const reads = {
    search: () => api.search.all({ text: subject.replace("-", " ") }),
    diagnosis: () => api.subjects.diagnosis({ subject }),
    timeline: () => api.subjects.timeline({ subject }),
    envelopes: () => api.envelopes.list({ subject }),
    envelope: () => api.envelopes.get({ id }),
    conversation: () => api.conversations.get({ correlationId: id }),
    path: () => api.choreography.path({ subject }),
  };
  const shown: Record<string, string> = {};
  for (const [name, read] of Object.entries(reads)) {
    shown[name] = await read().then(
      (value) => JSON.stringify(value ?? null, (_, one) => (typeof one === "bigint" ? "" : one)),
      (error) => (["NOT_FOUND", "FORBIDDEN"].includes(error.code) ? "" : Promise.reject(error)),
    );
  }
  return (text: string) => Object.keys(shown).filter((name) => shown[name]?.includes(text));
}

describe("a subject that has only events", () => {
  it("is shown with its secrets masked", async () => {
    const id = await observe("order-1001", { ...SECRETS, depot: "north depot" });
    const showing = await shownTo(admin(), "order-1001", id);
    expect(showing("north depot")).toContain("envelope");
    expect(showing("order-1001")).toContain("search");
    expect(showing(TYPE)).toEqual(expect.arrayContaining(["diagnosis", "timeline", "path"]));
    expect(Object.values(SECRETS).flatMap(showing)).toEqual([]);
  });

  it("is hidden from a limited role, even if its machine consumes the topic", async () => {
    const id = await observe("order-1002", { depot: "south depot" });
    const limited = createCallerFactory(appRouter)({
      ...contextAs(undefined, database),
      actor: { ...actorAs("admin"), machines: ["refund"] },
    });
    const showing = await shownTo(limited, "order-1002", id);
    expect([TYPE, "south depot", "carrier", id].flatMap(showing)).toEqual([]);
    expect(showing("order-1002")).not.toContain("search");
  });

  it("is erased, with the events without a subject that mention it, and no other", async () => {
    const id = await observe("order-1003", { customer: "Zelda Quorn" });
    await observe(undefined, { note: "packed for order-1003" });
    await observe(undefined, { note: "shelf count" });
    await observe("order-1004", { customer: "Yara Pohl" });
    const { id: planned, hash } = await admin().erasure.dryRun({ subjects: ["order-1003"] });
    await admin().erasure.run({ id: planned, hash, reason: "request 4711" });

    const tables = (text: string) => tablesMentioning(database.pool, text);
    expect([...(await tables("order-1003")), ...(await tables("Zelda Quorn"))]).toEqual([]);
    expect((await shownTo(admin(), "order-1003", id))(TYPE)).toEqual([]);
    for (const kept of ["Yara Pohl", "shelf count"]) expect(await tables(kept)).not.toEqual([]);
  });

  it("expires with its events, as do events without a subject, unless it has an open dead letter", async () => {
    const { pool, prisma } = database;
    const id = await observe("order-1005", {});
    await observe(undefined, {});
    await observe("order-1006", {});
    for (const subject of ["", "order-1006"])
      await seedLetter(prisma, { id: `l${subject}`, consumer: "shop", subject, eventType: TYPE });
    await pool.query(`
      DO $$ BEGIN EXECUTE format('CREATE TABLE sagascope.event_old PARTITION OF sagascope.event FOR VALUES FROM (%L) TO (%L)',
        now() - interval '41 days', now() - interval '39 days'); END $$;
      UPDATE sagascope.event SET recorded_at = now() - interval '40 days'`);
    await observe("order-1007", {});
    await purge(fromPgPool(pool), { events: 30 * 86_400_000 });

    const left = await prisma.event.findMany({ orderBy: { seq: "asc" } });
    expect(left.map(({ subject }) => subject)).toEqual(["order-1006", "order-1007"]);
    const showing = await shownTo(admin(), "order-1005", id);
    expect(showing(TYPE)).toEqual([]);
    expect(showing("order-1005")).not.toContain("search");
  });
});
