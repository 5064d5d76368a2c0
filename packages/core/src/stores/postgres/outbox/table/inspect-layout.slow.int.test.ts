import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from "vitest";
import { createMessage } from "../../../../envelope/messages/message.ts";
import { createOutboxQueue } from "../../../../outbox/queue/outbox-queue.ts";
import { createOutboxRelay } from "../../../../outbox/relay/outbox-relay.ts";
import {
  createTestDatabase,
  type TestDatabase,
} from "../../../../testing/fixtures/postgres/test-database.ts";
import { fromPgPool } from "../../sql.ts";
import { findLayoutWarnings } from "./inspect-layout.ts";
import { listDeadLetters } from "./list-dead-letters.ts";
import { defineOutboxTable, type OutboxTableOptions } from "./outbox-table.ts";
import { outboxTableSql } from "./outbox-table-sql.ts";
import { postgresOutbox } from "./postgres-outbox.ts";
import { publishMessages } from "./publish-messages.ts";
import { requireOutboxTable } from "./require-outbox-table.ts";

let database: TestDatabase;
let tables = 0;

beforeAll(async () => {
  database = await createTestDatabase({ migrated: false });
});
afterAll(() => database.drop());

async function alteredTable(change: string, options: Partial<OutboxTableOptions> = {}) {
  tables += 1;
  const table = defineOutboxTable({ table: `Outbox${tables}`, ...options });
  await database.pool.query(`${outboxTableSql(table)} ALTER TABLE ${table.table} ${change}`);
  const sql = fromPgPool(database.pool);
  const storage = postgresOutbox(sql, table);
  return {
    table,
    sql,
    storage,
    relay: createOutboxRelay({ storage, publish: () => undefined }),
    publish: () => publishMessages(sql, table, [createMessage({ topic: "t", body: {} })]),
    /** Run the SQL that each warning advises. */
    async fix() {
      for (const { advice } of await findLayoutWarnings(sql, table))
        await database.pool.query(/run (ALTER .*?)(, with .*)?$/.exec(advice)?.[1] ?? "");
    },
  };
}

describe("an outbox table with an unsuitable column", () => {
  it.each([
    ["ALTER available_at TYPE timestamp(3)", /"available_at".*time zones.*@db.Timestamptz/],
    ["ALTER payload TYPE text", /"payload".*set payloadType: 'text'/],
    ["ALTER headers TYPE text", /"headers".*or its id/],
    ["ALTER status TYPE varchar(7)", /"status".*varying\(7\)/],
    ["ALTER status DROP DEFAULT", /"status".*no default/],
  ])("gets a warning whose advice fixes it: %s", async (change, expected) => {
    const warn = vi.spyOn(process, "emitWarning").mockImplementation(() => undefined);
    onTestFinished(() => warn.mockRestore());
    const { sql, table, fix, publish, relay } = await alteredTable(change);
    await requireOutboxTable(sql, table);
    await fix();
    await requireOutboxTable(sql, table);
    expect(warn.mock.calls).toEqual([[expect.stringMatching(expected)]]);
    await publish();
    expect(await relay.drain()).toBe(1);
  });

  it.each(["NOT NULL DEFAULT 'PENDING'", ""])(
    "is refused while new rows get another status: %s",
    async (column) => {
      const { sql, table, storage, relay, publish, fix } = await alteredTable(
        `DROP status CASCADE, ADD status text ${column}`,
      );
      const queue = createOutboxQueue({ storage });
      const health = async () => [await relay.isHealthy(), await queue.ping()];
      await publish();
      const refusal = /only rows with the status 'pending' are delivered; run ALTER/;
      await expect(requireOutboxTable(sql, table)).rejects.toThrow(refusal);
      await expect(storage.stats()).rejects.toThrow(refusal);
      expect(await health()).toEqual([false, false]);
      await fix();
      expect(await health()).toEqual([true, true]);
      expect(await relay.drain()).toBe(1);
    },
  );
});

it.each([undefined, "short_letters"])(
  "truncates an error to a short column (dead-letter table: %s)",
  async (deadLetterTable) => {
    const shorten = "ALTER last_error TYPE varchar(20)";
    const { sql, table, storage, publish } = await alteredTable(shorten, { deadLetterTable });
    if (deadLetterTable) await database.pool.query(`ALTER TABLE ${deadLetterTable} ${shorten}`);
    await publish();
    const fail = () => Promise.reject(new Error("bad gateway ".repeat(40)));
    await createOutboxRelay({ storage, publish: fail, retry: () => 0, attemptsMax: 2 }).drain();
    expect(await listDeadLetters(sql, table, { limit: 1 })).toMatchObject([
      { attempts: 2, error: "Error: bad gateway b" },
    ]);
    expect(await findLayoutWarnings(sql, table)).toEqual([]);
  },
);
