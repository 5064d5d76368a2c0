import type pg from "pg";
import { afterAll, afterEach, beforeAll, describe, expect, it } from "vitest";
import { createEnvelope } from "../../../envelope/create-envelope.ts";
import { makeCountingPool } from "../../../testing/fixtures/postgres/counting-pool.ts";
import {
  createTestDatabase,
  type TestDatabase,
} from "../../../testing/fixtures/postgres/test-database.ts";
import { fromPg, fromPgPool } from "../sql.ts";
import { cancelScheduled } from "./cancel-scheduled.ts";
import { postgresScheduleStore } from "./promote-scheduled.ts";
import { scheduleEvents } from "./schedule-events.ts";

let database: TestDatabase;
const clients: pg.PoolClient[] = [];

beforeAll(async () => {
  database = await createTestDatabase();
});
afterAll(() => database.drop());
afterEach(async () => {
  for (const client of clients.splice(0)) {
    await client.query("ROLLBACK");
    client.release();
  }
  await database.pool.query("DELETE FROM sagascope.scheduled_event; DELETE FROM sagascope.event");
});

const of = (id: string, key: string, delayMs = 0, subject = "o-1") => ({
  topic: "reminders",
  key,
  delayMs,
  envelope: createEnvelope({ type: "due", source: "/app", id, subject }),
});
const inTransaction = async () => {
  const client = await database.pool.connect();
  clients.push(client);
  await client.query("BEGIN");
  return client;
};
const set = (...events: ReturnType<typeof of>[]) =>
  scheduleEvents(fromPg(database.pool), events, "published");
const promote = (limit = 100) => postgresScheduleStore(fromPgPool(database.pool)).promoteDue(limit);
const published = async () => {
  const { rows } = await database.pool.query("SELECT id FROM sagascope.event ORDER BY seq");
  return rows.map(({ id }) => id as string);
};

describe("scheduled events in a caller's transaction", () => {
  it("are discarded on rollback, and the events that they would have replaced are kept", async () => {
    await set(of("first", "t"));
    const client = await inTransaction();
    expect(
      await scheduleEvents(fromPg(client), [of("second", "t"), of("other", "u")], "published"),
    ).toEqual({ keys: ["t", "u"], replaced: 1 });
    await client.query("ROLLBACK");

    await promote();
    expect(await published()).toEqual(["first"]);
  });

  it("are kept when their cancellation is rolled back", async () => {
    await set(of("first", "t"));
    const client = await inTransaction();
    expect(await cancelScheduled(fromPg(client), "reminders", ["t"])).toEqual(["t"]);
    await client.query("ROLLBACK");

    await promote();
    expect(await published()).toEqual(["first"]);
  });

  it("delay only their own subject's events while an uncommitted cancellation locks them", async () => {
    await set(of("held", "t"), of("behind", "u"), of("free", "v", 0, "o-2"));
    const client = await inTransaction();
    await cancelScheduled(fromPg(client), "reminders", ["t"]);

    expect(await promote()).toEqual({ promoted: 1, held: 2, nextDueInMs: undefined });
    expect(await published()).toEqual(["free"]);

    await client.query("COMMIT");
    await promote();
    expect(await published()).toEqual(["free", "behind"]);
  });

  it("are counted as held while locked, and hide later events from a poll whose limit they fill", async () => {
    await set(of("held-1", "t"), of("held-2", "u"), of("free", "v", 0, "o-2"));
    const client = await inTransaction();
    await cancelScheduled(fromPg(client), "reminders", ["t", "u"]);

    expect(await promote(2)).toEqual({ promoted: 0, held: 2, nextDueInMs: undefined });
    expect(await promote(8)).toEqual({ promoted: 1, held: 2, nextDueInMs: undefined });
  });

  it("are scheduled in one statement however many there are, and a poll with nothing due sends one statement [OBX-30]", async () => {
    const counting = makeCountingPool(database.pool);
    let statements = 0;
    const sql = fromPg(database.pool);
    const counted = {
      query: ((...args: Parameters<typeof sql.query>) => {
        statements += 1;
        return sql.query(...args);
      }) as typeof sql.query,
    };
    const events = Array.from({ length: 250 }, (_event, at) => of(`e-${at}`, `k-${at}`));
    await scheduleEvents(counted, events, "published");
    await scheduleEvents(counted, [], "published");
    expect(statements).toBe(1);

    const store = postgresScheduleStore(fromPgPool(counting.pool));
    expect(await store.promoteDue(250)).toMatchObject({ promoted: 250 });
    const look = ["find next scheduled event"];
    const promotion = ["BEGIN", "lock promotion", "promote scheduled events", "COMMIT"];
    expect(counting.take()).toEqual([look, ...promotion.map((name) => [name]), look]);
    expect(await store.promoteDue(250)).toMatchObject({ promoted: 0 });
    expect(counting.take()).toEqual([look]);
  });
});

const KEYS = 6;
const SETS_EACH = 60;

/** Sets, replaces and cancels one subject's timers in slow transactions, some of which roll back. */
async function setTimers(subject: string): Promise<{ set: string[]; undone: number }> {
  const done: string[] = [];
  let undone = 0;
  for (let n = 0; n < SETS_EACH; n += 1) {
    const client = await database.pool.connect();
    try {
      await client.query("BEGIN");
      const sql = fromPg(client);
      const id = `${subject}-${String(n).padStart(3, "0")}`;
      const key = `${subject}-${Math.floor(Math.random() * 2)}`;
      const { replaced } = await scheduleEvents(sql, [of(id, key, 0, subject)], "published");
      const cancelled = Math.random() < 0.2 ? await cancelScheduled(sql, "reminders", [key]) : [];
      await new Promise((resolve) => setTimeout(resolve, Math.random() * 4)); // so that transactions overlap
      const isKept = Math.random() < 0.8;
      await client.query(isKept ? "COMMIT" : "ROLLBACK");
      if (!isKept) continue;
      done.push(id);
      undone += replaced + cancelled.length;
    } finally {
      client.release();
    }
  }
  return { set: done, undone };
}

describe("replacing and cancelling scheduled events while workers publish the due ones", () => {
  it("leaves each event published, replaced or cancelled exactly once, and keeps each subject's order", async () => {
    const subjects = Array.from({ length: KEYS }, (_subject, at) => `s-${at}`);
    let isOver = false;
    const promoters = Array.from({ length: 3 }, async () => {
      while (!isOver) await promote(4);
    });

    const results = await Promise.all(subjects.map(setTimers));
    isOver = true;
    await Promise.all(promoters);
    while ((await promote()).promoted > 0);

    const ids = await published();
    const committed = results.flatMap(({ set: ids }) => ids);
    const undone = results.reduce((sum, subject) => sum + subject.undone, 0);
    expect(new Set(ids).size).toBe(ids.length);
    expect(ids.filter((id) => !committed.includes(id))).toEqual([]);
    expect(ids.length + undone).toBe(committed.length);
    expect(undone).toBeGreaterThan(0);
    for (const subject of subjects) {
      const own = ids.filter((id) => id.startsWith(`${subject}-`));
      expect(own).toEqual([...own].sort());
    }
  });
});
