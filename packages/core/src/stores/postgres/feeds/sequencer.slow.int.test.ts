import type pg from "pg";
import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import type { FeedRecord } from "../../../projects/feed.ts";
import { judgeRace, raceProducers } from "../../../testing/fixtures/brokers/slow-producers.ts";
import {
  createTestDatabase,
  type TestDatabase,
} from "../../../testing/fixtures/postgres/test-database.ts";
import { eventually } from "../../../testing/fixtures/postgres/test-engine.ts";
import {
  feedProject,
  numbered,
  partitionOf,
} from "../../../testing/fixtures/stores/feed-contract-stores.ts";
import { unblocked } from "../../../testing/fixtures/stores/prompt-feed-stores.ts";
import { publishEvents } from "../outbox/publish-events.ts";
import { registerProject } from "../projects/register-project.ts";
import { fromPg, fromPgPool } from "../sql.ts";
import { listFeedHolders } from "./list-feed-holders.ts";
import { postgresFeedSource } from "./postgres-feed-source.ts";

const RACE = { producers: 8, transactionsEach: 60, subjects: 20 };
const PAGE = 25;
/** Makes the sequencer wait for open transactions for longer than any test runs. */
const PATIENT = { patienceMs: 600_000 };

let database: TestDatabase;
let producing: pg.Pool;

beforeAll(async () => {
  database = await createTestDatabase();
  producing = database.openPool(RACE.producers + 2);
});
afterAll(() => database.drop());
beforeEach(async () => {
  await database.pool.query(`
    TRUNCATE sagascope.feed, sagascope.feed_cursor, sagascope.feed_stream, sagascope.feed_pending,
             sagascope.feed_position, sagascope.event`);
});

/** The transactions that block a topic, excluding those in the server's other databases. */
const ownHolders = async () => {
  const { rows } = await database.pool.query("SELECT current_database() AS name");
  return (await listFeedHolders(sql())).filter((holder) => holder.database === rows[0].name);
};

interface Seen {
  readonly id: string;
  readonly subject: string;
  readonly n: number;
}

const toSeen = ({
  id,
  subject,
  envelope,
}: Pick<FeedRecord, "id" | "subject" | "envelope">): Seen => ({
  id,
  subject,
  n: (JSON.parse(envelope) as { readonly data: { readonly n: number } }).data.n,
});

/** Whether any event is still unnumbered. Transactions in the server's other databases can delay numbering too. */
async function isPending(): Promise<boolean> {
  const { rows } = await database.pool.query("SELECT 1 FROM sagascope.feed_pending LIMIT 1");
  return rows.length > 0;
}

/** Read until the producers have finished and a further read returns nothing. */
async function readWhile(
  producers: Promise<unknown>,
  readMore: () => Promise<readonly Seen[]>,
): Promise<readonly Seen[]> {
  const seen: Seen[] = [];
  let isOver = false;
  void producers.finally(() => {
    isOver = true;
  });
  for (;;) {
    const wasOver = isOver && !(await isPending());
    const more = await readMore();
    seen.push(...more);
    if (wasOver && more.length === 0) return seen;
  }
}

/** Advance the stream until no event is pending. */
async function untilNumbered(source: ReturnType<typeof postgresFeedSource>): Promise<void> {
  await eventually("all events to be numbered", async () => {
    await source.advance("events");
    return !(await isPending());
  });
}

const sql = () => fromPgPool(database.pool);
const register = (...names: readonly string[]) =>
  registerProject(
    sql(),
    feedProject(...names.map((name) => ({ name, startAt: "earliest" as const }))),
  );
const publish = (client: pg.Pool | pg.PoolClient, ...envelopes: ReturnType<typeof numbered>[]) =>
  publishEvents(fromPg(client), { topic: "events", envelopes, direction: "received" });

describe("a naive cursor over the events' `seq` column", () => {
  const naiveReader = () => {
    let cursor = "0";
    return async (): Promise<readonly Seen[]> => {
      const { rows } = await database.pool.query(
        "SELECT seq, id, subject, envelope::text FROM sagascope.event WHERE seq > $1 ORDER BY seq LIMIT $2",
        [cursor, PAGE],
      );
      cursor = rows.at(-1)?.seq ?? cursor;
      return rows.map(toSeen);
    };
  };

  it("permanently skips an event that commits after a later one", async () => {
    const read = naiveReader();
    const client = await producing.connect();
    const ids: string[] = [];
    try {
      await client.query("BEGIN");
      await publish(client, numbered("a", 1));
      await publish(producing, numbered("b", 1));
      ids.push(...(await read()).map(({ id }) => id));
      await client.query("COMMIT");
      ids.push(...(await read()).map(({ id }) => id));
    } finally {
      client.release();
    }
    expect(ids).toEqual(["b-1"]);
  });

  it("loses events under the concurrent producer workload that the sequencer's tests use", async () => {
    const producers = raceProducers({ ...RACE, pool: producing, topic: "events" });
    const seen = await readWhile(producers, naiveReader());

    expect((await judgeRace(database.pool, "events", seen)).lost).toBeGreaterThan(0);
  });
});

describe("the feed sequencer", () => {
  /** Numbers and reads events like a feed's leader. Several may run at once. */
  const reader = () => {
    const source = unblocked(postgresFeedSource(sql(), PATIENT));
    let after = 0n;
    return async (): Promise<readonly Seen[]> => {
      await source.advance("events");
      const page = await source.readPage({
        ...partitionOf("all"),
        after,
        limit: PAGE,
        types: undefined,
      });
      after = page.scannedTo ?? after;
      return page.records.map(toSeen);
    };
  };

  it("gives every reader each committed event once and in subject order, even when producers are slow or roll back [ORD-13] [OBX-46] [LIM-22]", async () => {
    await register("all");
    const producers = raceProducers({ ...RACE, pool: producing, topic: "events" });
    const readers = [reader(), reader(), reader()];
    const views = await Promise.all(readers.map((read) => readWhile(producers, read)));

    const { committed, rolledBack } = await producers;
    expect(rolledBack).toBeGreaterThan(0);
    for (const seen of views) {
      expect(seen).toHaveLength(committed);
      expect(await judgeRace(database.pool, "events", seen)).toEqual({
        lost: 0,
        doubled: 0,
        outOfOrder: 0,
      });
    }
    const { rows } = await database.pool.query(
      "SELECT min(position)::int AS low, max(position)::int AS high, count(*)::int AS count FROM sagascope.feed_position",
    );
    expect(rows).toEqual([{ low: 1, high: committed, count: committed }]);
  });

  it("loses no events when the first feed is registered while producers are running", async () => {
    const producers = raceProducers({ ...RACE, pool: producing, topic: "events" });
    await register("all");
    const seen = await readWhile(producers, reader());

    const { committed } = await producers;
    expect(seen).toHaveLength(committed);
    expect(await judgeRace(database.pool, "events", seen)).toEqual({
      lost: 0,
      doubled: 0,
      outOfOrder: 0,
    });
  });

  it("waits for a transaction that began before a topic's first feed was registered, then includes that transaction's events", async () => {
    const client = await producing.connect();
    try {
      await client.query("BEGIN ISOLATION LEVEL REPEATABLE READ");
      await client.query("SELECT count(*) FROM sagascope.event"); // takes a snapshot without assigning a transaction id
      const { rows } = await client.query("SELECT pg_backend_pid() AS pid");
      await register("all");
      const source = postgresFeedSource(sql());
      expect(await source.advance("events")).toMatchObject({ state: "blocked" });
      expect(await ownHolders()).toMatchObject([
        {
          topic: "events",
          pid: rows[0].pid,
          state: "idle in transaction",
          openSince: expect.any(Date),
        },
      ]);

      await publish(client, numbered("a", 1));
      await publish(producing, numbered("a", 2));
      const pending = await database.pool.query("SELECT 1 FROM sagascope.feed_pending");
      expect(pending.rowCount).toBe(1); // confirms that the first event was not recorded as pending
      await client.query("COMMIT");

      expect(await source.advance("events")).toMatchObject({ state: "open" });
      await untilNumbered(source);
      const page = { ...partitionOf("all"), after: 0n, limit: 9, types: undefined };
      expect((await source.readPage(page)).records.map(({ id }) => id)).toEqual(["a-1", "a-2"]);
      expect(await ownHolders()).toEqual([]);
    } finally {
      client.release();
    }
  });

  describe("while an earlier transaction is open", () => {
    const numberOf = async () => {
      const { rows } = await database.pool.query(
        "SELECT count(*)::int AS count FROM sagascope.feed_position",
      );
      return rows[0].count as number;
    };

    it("holds back later events and reports the blocking transaction", async () => {
      await register("all");
      const source = unblocked(postgresFeedSource(sql(), PATIENT));
      await source.advance("events");
      const client = await producing.connect();
      try {
        await client.query("BEGIN");
        await client.query("SELECT pg_current_xact_id()");
        const { rows } = await client.query("SELECT pg_backend_pid() AS pid");
        await publish(producing, numbered("a", 1));

        await source.advance("events");

        expect(await numberOf()).toBe(0);
        expect(await ownHolders()).toMatchObject([
          {
            topic: "events",
            pid: rows[0].pid,
            state: "idle in transaction",
            openSince: expect.any(Date),
            oldestPendingAt: expect.any(Date),
          },
        ]);
        await client.query("COMMIT");
        await untilNumbered(source);
        expect(await numberOf()).toBe(1);
        expect(await ownHolders()).toEqual([]);
      } finally {
        client.release();
      }
    });

    it("keeps a subject's events in write order even if they commit out of order", async () => {
      await register("all");
      const source = unblocked(postgresFeedSource(sql(), PATIENT));
      await source.advance("events");
      const [one, two] = [await producing.connect(), await producing.connect()];
      try {
        await one.query("BEGIN");
        await publish(one, numbered("a", 1)); // written first, committed last
        await publish(two, numbered("a", 2));
        await source.advance("events");
        await one.query("COMMIT");
        await untilNumbered(source);
      } finally {
        one.release();
        two.release();
      }
      const page = { ...partitionOf("all"), after: 0n, limit: 9, types: undefined };
      expect((await source.readPage(page)).records.map(({ id }) => id)).toEqual(["a-1", "a-2"]);
    });

    it("waits at most `patienceMs`, and delivers a late commit at a later position", async () => {
      await register("all");
      const source = unblocked(postgresFeedSource(sql(), { patienceMs: 0 }));
      await source.advance("events");
      const client = await producing.connect();
      try {
        await client.query("BEGIN");
        await publish(client, numbered("late", 1));
        await publish(producing, numbered("a", 1), numbered("b", 1));
        await source.advance("events");
        expect(await numberOf()).toBe(2);
        await client.query("COMMIT");
        await untilNumbered(source);
      } finally {
        client.release();
      }
      const page = { ...partitionOf("all"), after: 2n, limit: 9, types: undefined };
      expect((await source.readPage(page)).records).toMatchObject([
        { position: "3", id: "late-1" },
      ]);
    });

    it("keeps every subject's order with `patienceMs: 0` if each subject has one writer at a time", async () => {
      await register("all");
      const source = unblocked(postgresFeedSource(sql(), { patienceMs: 0 }));
      const producers = raceProducers({ ...RACE, pool: producing, topic: "events" });
      let after = 0n;
      const seen = await readWhile(producers, async () => {
        await source.advance("events");
        const page = await source.readPage({
          ...partitionOf("all"),
          after,
          limit: PAGE,
          types: undefined,
        });
        after = page.scannedTo ?? after;
        return page.records.map(toSeen);
      });
      expect(await judgeRace(database.pool, "events", seen)).toEqual({
        lost: 0,
        doubled: 0,
        outOfOrder: 0,
      });
    });
  });

  it("assigns positions to a large existing topic over several transactions, then marks the topic open", async () => {
    const many = 10_500;
    await database.pool.query(
      `INSERT INTO sagascope.event (id, source, type, subject, topic, correlation_id, direction, envelope)
       SELECT 'e-' || n, '/a', 't', 's', 'events', 'c', 'received', '{}' FROM generate_series(1, $1::int) n`,
      [many],
    );
    await register("all");
    const source = unblocked(postgresFeedSource(sql()));
    const states = [await source.advance("events"), await source.advance("events")];
    expect(states.map(({ state }) => state)).toEqual(["opening", "open"]);
    const page = { ...partitionOf("all"), after: BigInt(many - 1), limit: 9, types: undefined };
    expect((await source.readPage(page)).records).toMatchObject([
      { position: `${many}`, id: `e-${many}` },
    ]);
  });
});

describe("publishing an event", () => {
  const pending = async () => {
    const { rows } = await database.pool.query("SELECT event_seq FROM sagascope.feed_pending");
    return rows.length;
  };

  it("queues it for the feed sequencer only if its topic has a feed", async () => {
    await publish(producing, numbered("a", 1));
    expect(await pending()).toBe(0);
    await register("all");
    await publishEvents(fromPg(producing), {
      topic: "other",
      envelopes: [numbered("a", 2)],
      direction: "received" as const,
    });
    expect(await pending()).toBe(0);
    await publish(producing, numbered("a", 3));
    expect(await pending()).toBe(1);
  });

  it("queues nothing for the feed sequencer if the transaction rolls back", async () => {
    await register("all");
    const client = await producing.connect();
    try {
      await client.query("BEGIN");
      await publish(client, numbered("a", 1));
      await client.query("ROLLBACK");
    } finally {
      client.release();
    }
    expect(await pending()).toBe(0);
  });
});
