import { drizzle as drizzleOverPg } from "drizzle-orm/node-postgres";
import { drizzle as drizzleOverPostgresJs } from "drizzle-orm/postgres-js";
import knex from "knex";
import { CamelCasePlugin, Kysely, ParseJSONResultsPlugin, PostgresDialect } from "kysely";
import pg from "pg";
import postgres from "postgres";
import { DataSource } from "typeorm";
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished } from "vitest";
import type { Client } from "../../../client/client.ts";
import { createEnvelope } from "../../../envelope/create-envelope.ts";
import { defineProject } from "../../../projects/define-project.ts";
import { defineSaga } from "../../../sagas/define-saga.ts";
import {
  createTestDatabase,
  type TestDatabase,
} from "../../../testing/fixtures/postgres/test-database.ts";
import { createClient } from "../../create-client.ts";
import { cancelScheduled } from "../outbox/cancel-scheduled.ts";
import { publishEvents } from "../outbox/publish-events.ts";
import { scheduleEvents } from "../outbox/schedule-events.ts";
import { listDeadLetters } from "../outbox/table/list-dead-letters.ts";
import { defineOutboxTable } from "../outbox/table/outbox-table.ts";
import { outboxTableSql } from "../outbox/table/outbox-table-sql.ts";
import { publishMessages } from "../outbox/table/publish-messages.ts";
import { requireOutboxTable } from "../outbox/table/require-outbox-table.ts";
import { cancelTimers, setTimers } from "../outbox/table/set-timers.ts";
import { requeueDeadLetters, resolveDeadLetters } from "../outbox/table/settle-dead-letters.ts";
import { registerProject } from "../projects/register-project.ts";
import { fromPg, fromPgPool, type Sql } from "../sql.ts";
import { joinTransaction, type Transaction } from "./transaction.ts";

/** Test text with placeholders, array syntax and escapes, none of which a library may interpret. */
const TEXT = `a_b ? ?? \\? $1 $2::json :name 'q' "d" \\ {x,NULL} \\n 😀`;
const JSON_TEXT = '{"snake_case":1}';
const BYTES = Buffer.from([0, 255, 92, 39, 63]);
const outbox = defineOutboxTable({ table: "outbox$1", notifyChannel: "outbox" });

type Use = (transaction: Transaction) => Promise<unknown>;

interface Library {
  readonly roots: readonly Transaction[];
  /** Run `use` in a transaction. `use` can call `nest` to open a nested transaction. */
  run(
    use: (transaction: Transaction, nest: (use: Use) => Promise<unknown>) => Promise<unknown>,
  ): Promise<unknown>;
  close(): Promise<unknown>;
}

async function bracket(
  send: (text: string) => Promise<unknown>,
  use: () => Promise<unknown>,
  isNested = false,
) {
  await send(isNested ? "SAVEPOINT s" : "BEGIN");
  try {
    await use();
  } catch (error) {
    await send(isNested ? "ROLLBACK TO s" : "ROLLBACK");
    throw error;
  }
  await send(isNested ? "RELEASE s" : "COMMIT");
}

/** A pool whose parsers return integers and JSON as text. */
function unusualPool(connectionString: string): pg.Pool {
  const types = new pg.TypeOverrides();
  for (const oid of [pg.types.builtins.INT4, pg.types.builtins.JSON])
    types.setTypeParser(oid, String);
  return new pg.Pool({ connectionString, types });
}

function overPg(url: string, present: (client: pg.PoolClient) => Transaction): Library {
  const pool = unusualPool(url);
  return {
    roots: [pool],
    async run(use) {
      const client = await pool.connect();
      const send = (text: string) => client.query(text);
      const nest = (inner: Use) => bracket(send, () => inner(present(client)), true);
      await bracket(send, () => use(present(client), nest)).finally(() => client.release());
    },
    close: () => pool.end(),
  };
}

function overPostgresJs(sql: postgres.Sql): Library {
  return {
    roots: [sql],
    run: (use) => sql.begin((tx) => use(tx, (inner) => tx.savepoint(inner))),
    close: () => sql.end(),
  };
}

const LIBRARIES: Record<string, (url: string) => Library | Promise<Library>> = {
  pg: (url) => overPg(url, (client) => client),
  "pg without a transaction status": (url) =>
    overPg(url, (client) => Object.assign(client, { getTransactionStatus: undefined })),
  "postgres.js": (url) => overPostgresJs(postgres(url)),
  "postgres.js with transforms": (url) =>
    overPostgresJs(
      postgres(url, {
        transform: { ...postgres.pascal, value: () => "changed" },
        fetch_types: false,
      }),
    ),
  "Drizzle on node-postgres"(url) {
    const db = drizzleOverPg(unusualPool(url), { casing: "snake_case" });
    return {
      roots: [db],
      run: (use) => db.transaction((tx) => use(tx, (inner) => tx.transaction(inner))),
      close: () => db.$client.end(),
    };
  },
  "Drizzle on postgres.js"(url) {
    const db = drizzleOverPostgresJs(postgres(url, { transform: postgres.camel }));
    return {
      roots: [db],
      run: (use) => db.transaction((tx) => use(tx, (inner) => tx.transaction(inner))),
      close: () => db.$client.end(),
    };
  },
  Kysely(url) {
    const db = new Kysely<{ orders: { id: number } }>({
      dialect: new PostgresDialect({ pool: unusualPool(url) }),
      plugins: [new CamelCasePlugin({ upperCase: true }), new ParseJSONResultsPlugin()],
    });
    const send = (trx: typeof db) => (sql: string) =>
      trx.executeQuery({ ...trx.selectFrom("orders").compile(), sql });
    return {
      roots: [db],
      run: (use) =>
        db
          .transaction()
          .execute((trx) => use(trx, (inner) => bracket(send(trx), () => inner(trx), true))),
      close: () => db.destroy(),
    };
  },
  Knex(url) {
    const db = knex({ client: "pg", connection: url, postProcessResponse: () => "changed" });
    return {
      roots: [db],
      run: (use) => db.transaction((trx) => use(trx, (inner) => trx.transaction(inner))),
      close: () => db.destroy(),
    };
  },
  async TypeORM(url) {
    const db = await new DataSource({ type: "postgres", url }).initialize();
    return {
      roots: [db, db.manager, db.createQueryRunner()],
      run: (use) =>
        db.transaction((manager) =>
          use(manager, (inner) =>
            manager.transaction(({ queryRunner }) => inner(queryRunner ?? db)),
          ),
        ),
      close: () => db.destroy(),
    };
  },
};

let database: TestDatabase;
let client: Client;

beforeAll(async () => {
  database = await createTestDatabase();
  const order = defineSaga("order")
    .step("pay", { invoke: async () => 1 })
    .machine();
  await registerProject(
    fromPgPool(database.pool),
    defineProject({ name: "shop", machines: [order] }),
  );
  await database.pool.query(outboxTableSql(outbox));
  client = createClient({ databaseUrl: database.url });
});
afterAll(async () => {
  await client.close();
  await database.drop();
});
beforeEach(() =>
  database.pool.query(`
    DELETE FROM sagascope.delivery; DELETE FROM sagascope.event; DELETE FROM sagascope.scheduled_event; DELETE FROM ${outbox.table};
    INSERT INTO ${outbox.table} (topic, payload, headers, status) SELECT 'dead', '', '{}', 'dead' FROM generate_series(1, 2)`),
);

const data = { snake_case: TEXT };
const envelope = () => createEnvelope({ type: "placed", source: "/shop", subject: "o-1", data });
const message = { topic: TEXT, payload: BYTES, headers: data };
const publish = (target: Sql | Transaction, count = 1) =>
  publishEvents(target, {
    topic: "@order",
    envelopes: Array.from({ length: count }, envelope),
    direction: "received",
  });

/** Call every function that takes a transaction, and check what it returns. */
async function writeEverything(transaction: Transaction): Promise<void> {
  expect(await client.start("order", "o-1", data, { transaction })).toEqual({
    alreadyKnown: false,
  });
  expect(await client.start("order", "o-1", data, { transaction })).toEqual({ alreadyKnown: true });
  await expect(client.start("order", "o-1", {}, { transaction })).rejects.toMatchObject({
    code: "START_CONFLICT",
  });
  await client.send("order", "o-1", { type: "PAID", ...data }, { transaction });
  await client.cancel("order", "o-1", { reason: TEXT, transaction });
  for (const count of [1, 2])
    expect(await publish(transaction, count)).toEqual({ events: count, deliveries: count });

  const later = [TEXT, JSON_TEXT].map((key) => ({
    topic: "later",
    key,
    envelope: envelope(),
    delayMs: 60_000.5,
  }));
  await scheduleEvents(transaction, later, "published");
  expect(await scheduleEvents(transaction, later, "published")).toMatchObject({ replaced: 2 });
  expect(await cancelScheduled(transaction, "later", [JSON_TEXT])).toEqual([JSON_TEXT]);

  await requireOutboxTable(transaction, outbox);
  expect(await publishMessages(transaction, outbox, [{ ...message, key: "NULL" }])).toEqual([
    expect.stringMatching(/^\d+$/),
  ]);
  const timers = [TEXT, JSON_TEXT].map((timerId) => ({
    ...message,
    timerId,
    deliverAt: new Date(),
  }));
  expect(await setTimers(transaction, outbox, timers)).toEqual(
    timers.map(({ topic, timerId }) => ({ topic, timerId })),
  );
  expect(await cancelTimers(transaction, outbox, TEXT, [JSON_TEXT])).toEqual([JSON_TEXT]);

  const letters = await listDeadLetters(transaction, outbox, { limit: 9 });
  expect(letters).toMatchObject(
    [0, 1].map(() => ({ attempts: 0, createdAt: expect.any(Date), resolvedAt: null })),
  );
  const ids = letters.map(({ id }) => id);
  expect(await requeueDeadLetters(transaction, outbox, ids.slice(0, 1), { by: "id" })).toBe(1);
  expect(await resolveDeadLetters(transaction, outbox, ids.slice(1), { by: "id" })).toBe(1);
}

/** Read the committed data, as another connection sees it. */
async function committed() {
  const rows = async (text: string) => (await database.pool.query({ text, rowMode: "array" })).rows;
  return {
    events: (await rows("SELECT envelope -> 'data' FROM sagascope.event ORDER BY seq")).flat(),
    scheduled: await rows("SELECT key, envelope -> 'data' FROM sagascope.scheduled_event"),
    messages: await rows(
      `SELECT topic, key, timer_id, payload, headers FROM ${outbox.table} WHERE topic <> 'dead' ORDER BY id`,
    ),
    openLetters: (await listDeadLetters(fromPg(database.pool), outbox, { limit: 9 })).length,
  };
}

const NOTHING = { events: [], scheduled: [], messages: [], openLetters: 2 };
const EVERYTHING = {
  events: [data, data, { reason: TEXT }, data, data, data],
  scheduled: [[TEXT, data]],
  messages: [
    [TEXT, "NULL", null, BYTES, data],
    [TEXT, null, TEXT, BYTES, data],
  ],
  openLetters: 0,
};

async function writeAndFail(transaction: Transaction): Promise<never> {
  await writeEverything(transaction);
  throw new Error("roll back");
}

describe.each(Object.entries(LIBRARIES))(
  "Sagascope, given an application's %s transaction,",
  (_name, open) => {
    let library: Library;
    beforeAll(async () => {
      library = await open(database.url);
    });
    afterAll(() => library.close());

    it("stores nothing on rollback, and stores all values intact on commit", async () => {
      await expect(library.run(writeAndFail)).rejects.toThrow("roll back");
      expect(await committed()).toEqual(NOTHING);
      await library.run(writeEverything);
      expect(await committed()).toEqual(EVERYTHING);
    });

    it("discards the writes of a rolled-back nested transaction, and keeps those of a committed one", async () => {
      await library.run(async (_transaction, nest) => {
        await expect(nest(writeAndFail)).rejects.toThrow("roll back");
        await nest(writeEverything);
        expect(await committed()).toEqual(NOTHING);
      });
      expect(await committed()).toEqual(EVERYTHING);
    });

    it("throws a clear error if the transaction is read-only", async () => {
      const run = library.run(async (transaction) => {
        await joinTransaction(transaction).query(
          "test",
          "SELECT set_config('transaction_read_only', 'on', true)",
        );
        await client.start("order", "o-1", {}, { transaction });
      });
      await expect(run).rejects.toMatchObject({
        sqlState: "25006",
        message: expect.stringContaining("publish events: the transaction is read-only"),
      });
    });

    it.each([
      ["40001", "serialization failure"],
      ["40P01", "deadlock"],
    ])(
      "reports SQLSTATE %s with a message that names the transaction conflict",
      async (sqlState, problem) => {
        const raise = `DO $$ BEGIN RAISE SQLSTATE '${sqlState}'; END $$`;
        const run = library.run((transaction) => joinTransaction(transaction).query("test", raise));
        await expect(run).rejects.toMatchObject({
          code: "STORE_UNAVAILABLE",
          sqlState,
          cause: { code: sqlState },
          message: expect.stringContaining(problem),
        });
      },
    );

    it("rejects it once it has ended, and also rejects a pool or root client passed in its place", async () => {
      const ended: Transaction[] = [];
      await library.run(async (transaction) => ended.push(transaction));
      for (const transaction of [...library.roots, ...ended]) {
        const refusal = /^transaction (must be an open|is not open)/;
        await expect(client.start("order", "o-1", {}, { transaction })).rejects.toThrow(refusal);
        await expect(publish(transaction)).rejects.toThrow(refusal);
        await expect(publishMessages(transaction, outbox, [message])).rejects.toThrow(refusal);
      }
      expect(await committed()).toEqual(NOTHING);
    });
  },
);

// A pg client is a connection, and is valid again after each BEGIN.
it.each(Object.entries(LIBRARIES).filter(([name]) => !name.startsWith("pg")))(
  "a %s transaction that has ended, and was used or refused before, is refused while another one has its connection",
  async (_name, open) => {
    const library = await open(database.url);
    onTestFinished(async () => void (await library.close()));
    const ended: Transaction[] = [];
    await library.run(async (transaction) => {
      ended.push(transaction);
      await publish(transaction);
    });
    await library.run(async (unused) => ended.push(unused));
    for (const unused of ended.slice(1)) await expect(publish(unused)).rejects.toThrow("not open");
    await library.run(async (current) => {
      for (const transaction of ended) {
        await expect(client.start("order", "o-1", {}, { transaction })).rejects.toThrow("not open");
        await expect(publish(transaction)).rejects.toThrow("not open");
      }
      await publish(current);
    });
    expect((await committed()).events).toEqual([data, data]);
  },
);

it("an Sql object backed by a pool works with publishEvents, but client.start rejects it as the `transaction` option", async () => {
  const sql = fromPg(database.pool);
  await expect(client.start("order", "o-1", {}, { transaction: sql })).rejects.toThrow(
    "not a pool",
  );
  await publish(sql);
  await publish({ query: sql.query });
  expect((await committed()).events).toEqual([data, data]);
});

it.each([null, "tx", {}, () => undefined])(
  "client.start refuses %o as a transaction",
  async (transaction) => {
    await expect(
      client.start("order", "o-1", {}, { transaction: transaction as object }),
    ).rejects.toThrow("must be a PostgreSQL transaction of pg");
  },
);

it("starting instances does not make concurrent serializable transactions conflict", async () => {
  await client.start("order", "known");
  const connections = [await database.pool.connect(), await database.pool.connect()];
  try {
    for (const transaction of connections)
      await transaction.query("BEGIN ISOLATION LEVEL SERIALIZABLE");
    for (const subject of ["known", "new"]) {
      for (const [at, transaction] of connections.entries()) {
        const own = subject === "known" ? subject : `${subject}-${at}`;
        expect(await client.start("order", own, {}, { transaction })).toEqual({
          alreadyKnown: subject === "known",
        });
      }
    }
    for (const transaction of connections) await transaction.query("COMMIT");
  } finally {
    for (const transaction of connections) transaction.release(true);
  }
  expect((await committed()).events).toHaveLength(3);
});

it.each([
  [true, "the transaction is on another database"],
  [false, "the transaction is on a database without Sagascope's tables"],
])(
  "client.start throws if the given transaction is on a different database (migrated: %s)",
  async (migrated, message) => {
    const other = await createTestDatabase({ migrated });
    const library = overPg(other.url, (connection) => connection);
    try {
      await expect(
        library.run((transaction) => client.start("order", "o-1", {}, { transaction })),
      ).rejects.toThrow(message);
    } finally {
      await library.close();
      await other.drop();
    }
  },
);

it("publishEvents and scheduleEvents throw an error that names `direction` when that setting is missing", async () => {
  const sql = fromPg(database.pool);
  const direction = undefined as never;
  const refusal = { code: "INVALID_CONFIG", setting: "direction" };
  await expect(
    publishEvents(sql, { topic: "t", envelopes: [envelope()], direction }),
  ).rejects.toMatchObject(refusal);
  await expect(
    scheduleEvents(sql, [{ topic: "t", envelope: envelope(), delayMs: 1 }], direction),
  ).rejects.toMatchObject(refusal);
});
