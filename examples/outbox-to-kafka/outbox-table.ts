import { defineOutboxTable } from "sagascope/postgres";

/**
 * The application writes messages for Kafka to this table, in the same transaction as the change that they describe.
 * `outboxTableSql` generates its DDL.
 */
export const outboxTable = defineOutboxTable({
  table: "message",
  notifyChannel: "message_written",
});
