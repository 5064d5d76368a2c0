import type { FailingService } from "../../brokers/dead-letter-queue.contract.ts";
import { outboxDeadLetters } from "../../stores/postgres/outbox/table/outbox-dead-letters.ts";
import {
  defineOutboxTable,
  type OutboxTableOptions,
} from "../../stores/postgres/outbox/table/outbox-table.ts";
import { outboxTableSql } from "../../stores/postgres/outbox/table/outbox-table-sql.ts";
import { postgresOutbox } from "../../stores/postgres/outbox/table/postgres-outbox.ts";
import { publishMessages } from "../../stores/postgres/outbox/table/publish-messages.ts";
import { fromPgPool } from "../../stores/postgres/sql.ts";
import { eventually } from "../eventually.ts";
import type { TestDatabase } from "../test-database.ts";
import { ALL_BODIES, uniqueName } from "./bodies.ts";

/** A handler of an outbox table, with or without a table for its dead letters. */
export async function startOutboxService(
  { pool }: TestDatabase,
  idType: OutboxTableOptions["idType"],
  hasDeadLetterTable: boolean,
): Promise<FailingService> {
  const name = uniqueName().replaceAll("-", "_");
  const deadLetterTable = hasDeadLetterTable ? `${name}_dead` : undefined;
  const table = defineOutboxTable({ table: name, idType, deadLetterTable });
  await pool.query(outboxTableSql(table));
  const sql = fromPgPool(pool);
  const storage = postgresOutbox(sql, table);
  return {
    origin: "orders",
    bodies: ALL_BODIES,
    adapter: outboxDeadLetters(sql, table),
    missing: outboxDeadLetters(sql, defineOutboxTable({ table: "none" })),
    async publish(payload) {
      await publishMessages(sql, table, [
        { topic: "orders", payload, headers: { tenant: "acme" } },
      ]);
    },
    async consume(outcome) {
      const claimed = await eventually(
        "a message",
        async () =>
          (await storage.claim({ owner: "test", limit: 1, leaseMs: 60_000, order: "loose" }))[0],
      );
      const receipt = { id: claimed.id, token: claimed.token };
      const { tenant } = claimed.headers as Readonly<Record<string, string>>;
      const failure = { reason: "max_attempts", error: "TypeError: no price" } as const;
      if (outcome === "succeed") await storage.complete([receipt]);
      else await storage.deadLetter([{ receipt, ...failure, counts: true, isResolved: false }]);
      return { body: Buffer.from(claimed.payload), tenant };
    },
    close: async () => undefined,
  };
}
