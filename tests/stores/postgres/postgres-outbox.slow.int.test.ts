import { afterAll, beforeAll, describe } from "vitest";
import { outboxStorageContract } from "../../../packages/core/src/testing/contracts/outbox/outbox-storage.contract.ts";
import { postgresOutboxContract } from "../../../packages/core/src/testing/fixtures/outbox/postgres-outbox-contract.ts";
import {
  createTestDatabase,
  type TestDatabase,
} from "../../../packages/core/src/testing/fixtures/postgres/test-database.ts";
import { outboxCrashesContract } from "../contracts/outbox-crashes.contract.ts";
import { outboxLaterContract } from "../contracts/outbox-later.contract.ts";

let database: TestDatabase;

beforeAll(async () => {
  database = await createTestDatabase();
});
afterAll(() => database.drop());
const pool = () => database.pool;

describe("the built-in outbox table [OBX-19] [OBX-45]", () => {
  const options = postgresOutboxContract(pool, {
    table: "sagascope.outbox_message",
    deadLetterTable: "sagascope.outbox_dead_letter",
    notifyChannel: "sagascope_outbox",
  });
  outboxStorageContract(options);
  outboxCrashesContract(options);
  outboxLaterContract(options.makeStorage);
});

describe("a PostgreSQL outbox table that keeps dead letters in the same table [OBX-39] [OBX-45]", () => {
  outboxStorageContract(postgresOutboxContract(pool, { table: "public.outbox" }));
});

describe("a PostgreSQL outbox table that deletes delivered messages and has a dead-letter table [OBX-42]", () => {
  outboxStorageContract(
    postgresOutboxContract(pool, {
      table: "queue_message",
      onDelivered: "delete",
      deadLetterTable: "queue_dead_letter",
    }),
  );
});

describe("a PostgreSQL outbox table with custom names [OBX-45]", () => {
  const columns = { id: "messageId", key: "orderId", availableAt: "visibleFrom", status: "state" };
  const options = postgresOutboxContract(pool, {
    table: "OutboxMessage",
    idType: "uuid",
    payloadType: "text",
    columns: { ...columns, timerId: "reminder" },
  });
  outboxStorageContract(options);
  outboxLaterContract(options.makeStorage);
});

describe("a PostgreSQL outbox table with JSON payloads", () => {
  outboxStorageContract(
    postgresOutboxContract(pool, { table: "json_outbox", payloadType: "jsonb", idType: "integer" }),
  );
});
