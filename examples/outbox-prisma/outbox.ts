import type { OutboxStorage } from "sagascope/outbox";
import { defineOutboxTable, fromPrismaClient, postgresOutbox } from "sagascope/postgres";
import type { PrismaClient } from "./generated/client.ts";

/** Describes the Prisma model `OutboxMessage` as an outbox table, using Prisma's column names. */
export const outboxTable = defineOutboxTable({
  table: "OutboxMessage",
  payloadType: "jsonb",
  notifyChannel: "orders_outbox",
  columns: {
    key: "orderKey",
    availableAt: "availableAt",
    firstFailedAt: "firstFailedAt",
    lastError: "lastError",
    createdAt: "createdAt",
    settledAt: "settledAt",
  },
});

/** The `OutboxStorage` that relays and queues use, on the application's own Prisma client. */
export function prismaOutbox(prisma: PrismaClient): OutboxStorage {
  return postgresOutbox(fromPrismaClient(prisma), outboxTable);
}
