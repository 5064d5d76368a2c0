import { readFileSync } from "node:fs";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { silentLogger } from "../../../../kernel/logger.ts";
import { outboxBroker } from "../../../../outbox/outbox-broker.ts";
import { createOutboxRelay } from "../../../../outbox/relay/outbox-relay.ts";
import { connectionChecksOf } from "../../../../projects/connection-checks.ts";
import {
  createTestDatabase,
  type TestDatabase,
} from "../../../../testing/fixtures/postgres/test-database.ts";
import { fromPgPool } from "../../sql.ts";
import { listDeadLetters } from "./list-dead-letters.ts";
import { outboxDeadLetters } from "./outbox-dead-letters.ts";
import { defineOutboxTable, type OutboxTable } from "./outbox-table.ts";
import { outboxTableSql } from "./outbox-table-sql.ts";
import { postgresOutbox } from "./postgres-outbox.ts";
import { requireOutboxTable } from "./require-outbox-table.ts";
import { requeueDeadLetters } from "./settle-dead-letters.ts";

let database: TestDatabase;

beforeAll(async () => {
  database = await createTestDatabase();
});
afterAll(() => database.drop());

const NUMBERS = Array.from({ length: 30 }, (_, n) => n);
const sql = () => fromPgPool(database.pool);

async function write({ table }: OutboxTable, id: (n: number) => string, numbers = NUMBERS) {
  for (const n of numbers)
    await database.pool.query(
      `INSERT INTO ${table} (id, topic, key, payload) VALUES (${id(n)}, 't', 'k', '${n}')`,
    );
}
const randomId = () => "gen_random_uuid()";
/** Rises with `n`, from the nil UUID. */
const risingId = (n: number) => `lpad('${n}', 32, '0')::uuid`;

async function relayAll(table: OutboxTable, settings: { topics?: string[]; order?: "loose" } = {}) {
  const numbers: number[] = [];
  const warnings: unknown[] = [];
  await createOutboxRelay({
    ...settings,
    storage: postgresOutbox(sql(), table),
    batchSize: 4,
    logger: {
      ...silentLogger,
      warn: (_, facts) => void (facts?.found && warnings.push(facts.found)),
    },
    publish: (message) => void numbers.push(Number(message.text())),
  }).drain();
  return { numbers, warnings };
}

/** A table as release 0.4 defined it. */
async function releasedTable(name: string): Promise<OutboxTable> {
  const table = defineOutboxTable({ table: name, idType: "uuid" });
  await database.pool.query(
    outboxTableSql({ ...table, columns: { ...table.columns, sequence: undefined } }),
  );
  return table;
}

describe.each(["uuid", "text"] as const)("a table with random %s ids", (idType) => {
  it("is relayed in the order of its inserts", async () => {
    const table = defineOutboxTable({ table: `by_${idType}`, idType, columns: { sequence: "no" } });
    await database.pool.query(outboxTableSql(table));
    for (const settings of [{}, { topics: ["t"] }, { topics: ["t"], order: "loose" as const }]) {
      await write(table, randomId);
      expect(await relayAll(table, settings)).toEqual({ numbers: NUMBERS, warnings: [] });
    }
  });

  it("lists and requeues its dead letters in that order", async () => {
    const table = defineOutboxTable({
      table: `again_${idType}`,
      idType,
      deadLetterTable: `dead_${idType}`,
    });
    await database.pool.query(outboxTableSql(table));
    await write(table, randomId);
    const died: string[] = [];
    const publish = ({ id }: { readonly id: string }) => {
      died.push(id);
      throw new Error("refused");
    };
    await createOutboxRelay({
      storage: postgresOutbox(sql(), table),
      attemptsMax: 1,
      publish,
    }).drain();
    const ids = (await listDeadLetters(sql(), table, { limit: 50 })).map(({ id }) => id);
    expect(ids).toEqual(died.toReversed());
    await requeueDeadLetters(sql(), table, ids);
    expect((await relayAll(table)).numbers).toEqual(NUMBERS);
  });
});

describe("a table with uuid ids and no sequence number", () => {
  const warning = expect.stringContaining("is ordered by its uuid ids");

  it("is relayed only in loose order, even if the application has a column of that name", async () => {
    const table = await releasedTable("released");
    await requireOutboxTable(sql(), table);
    await write(table, risingId, NUMBERS.toReversed());
    await database.pool.query("ALTER TABLE released ADD sequence_number bigint NOT NULL DEFAULT 0");
    await expect(relayAll(table)).rejects.toThrow(/is ordered by its uuid ids.*set order: 'loose'/);
    expect(await relayAll(table, { order: "loose" })).toEqual({
      numbers: NUMBERS,
      warnings: [warning],
    });
  });

  it("is reported by the checks of a worker and of doctor, as a source and as a broker", async () => {
    const table = await releasedTable("checked");
    const broker = outboxBroker({
      storage: postgresOutbox(sql(), table),
      publish: async () => undefined,
    });
    const checks = connectionChecksOf({
      name: "shop",
      intakes: [{ broker, from: "orders" }],
      deadLetterSources: [{ name: "outbox", adapter: outboxDeadLetters(sql(), table) }],
    });
    const reported = { warnings: [{ found: warning }] };
    expect(await Promise.all(checks.map((check) => check.run()))).toMatchObject([
      reported,
      reported,
    ]);
  });

  it("keeps its pending messages in order through the guide's migration", async () => {
    await database.pool.query("CREATE SCHEMA shop");
    const table = await releasedTable("shop.outbox");
    await write(table, risingId, NUMBERS.slice(0, 15).toReversed());
    const guide = new URL(
      "../../../../../../../docs/how-to/transactional-outbox.md",
      import.meta.url,
    );
    await database.pool.query(
      /```sql\n(ALTER TABLE .*?)```/s.exec(readFileSync(guide, "utf8"))?.[1] ?? "",
    );
    await write(table, randomId, NUMBERS.slice(15));
    expect(await relayAll(table)).toEqual({ numbers: NUMBERS, warnings: [] });
  });
});

it("warns about a status column that allows NULL", async () => {
  const table = defineOutboxTable({ table: "nullable" });
  await database.pool.query(
    `${outboxTableSql(table)} ALTER TABLE nullable ALTER status DROP NOT NULL`,
  );
  expect((await relayAll(table)).warnings).toEqual([
    expect.stringMatching(/"status".* allows NULL/),
  ]);
});

it("lists dead letters with serial ids by number, not as text", async () => {
  const table = defineOutboxTable({ table: "serial" });
  await database.pool.query(outboxTableSql(table));
  await write(table, String, [9, 10]);
  await database.pool.query("UPDATE serial SET status = 'dead'");
  expect(await listDeadLetters(sql(), table, { limit: 1 })).toMatchObject([{ id: "10" }]);
});
