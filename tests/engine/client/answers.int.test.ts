import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import type { Client } from "../../../packages/core/src/client/client.ts";
import type { MonitoredEngine } from "../../../packages/core/src/runtime/engine.ts";
import { createClient } from "../../../packages/core/src/stores/create-client.ts";
import {
  createTestDatabase,
  type TestDatabase,
} from "../../../packages/core/src/testing/fixtures/postgres/test-database.ts";
import {
  eventually,
  startTestEngine,
} from "../../../packages/core/src/testing/fixtures/postgres/test-engine.ts";
import { answersProject, describeAnswers } from "./answers.contract.ts";

/** A call that waited would outlast its test. */
const FOREVER = { waitMs: Infinity };
const PENDING = { status: "pending" };

let database: TestDatabase;
let engine: MonitoredEngine;
let client: Client;

beforeAll(async () => {
  database = await createTestDatabase();
  engine = await startTestEngine(database, answersProject);
  client = createClient({ databaseUrl: database.url });
  await client.start("booking", "completed", {});
  for (const type of ["APPROVE", "PAID"]) await client.send("booking", "completed", { type });
  await client.result("booking", "completed");
});
afterAll(async () => {
  await client.close();
  await engine.stop(0);
  await database.drop();
});

const rowsOf = async (text: string, ...values: unknown[]) =>
  (await database.pool.query(text, values)).rows;
const deliveriesOf = (subject: string) =>
  rowsOf("SELECT id FROM sagascope.delivery WHERE subject = $1", subject);

describeAnswers("a client with a databaseUrl", () => ({
  client,
  letters: async (subject) =>
    (
      await rowsOf(
        "SELECT resolution FROM sagascope.dead_letter WHERE subject = $1 ORDER BY captured_at",
        subject,
      )
    ).map(({ resolution }) => resolution ?? "open"),
}));

it("nothing waits in a transaction, where a completed saga still refuses its cancellation", async () => {
  const transaction = await database.pool.connect();
  onTestFinished(() => transaction.release());
  await transaction.query("BEGIN");
  const options = { transaction, ...FOREVER };
  await expect(client.cancel("booking", "completed", options)).rejects.toMatchObject({
    reason: "too_late",
  });
  expect(await client.cancel("booking", "unheard", options)).toEqual(PENDING);
  await transaction.query("COMMIT");
  // Its caller has not received the refusal.
  const open =
    "SELECT FROM sagascope.dead_letter WHERE subject = 'unheard' AND resolved_at IS NULL";
  await eventually("an open dead letter", async () => (await rowsOf(open)).length === 1);
});

describe("if no worker answers", () => {
  const lease = (owner: string | null) =>
    rowsOf(
      "UPDATE sagascope.lane_shard SET owner = $1, leased_until = now() + interval '1 hour'",
      owner,
    );
  beforeAll(() => engine.stop(0));

  it("nothing waits without a worker, and a completed saga still refuses its cancellation", async () => {
    expect(await client.cancel("booking", "alone", FOREVER)).toEqual(PENDING);
    expect(await deliveriesOf("alone")).toHaveLength(1);
    await expect(client.cancel("booking", "completed", FOREVER)).rejects.toMatchObject({
      reason: "too_late",
    });
  });

  it("an event is pending after waitMs, or once its client is closed", async () => {
    await lease("busy");
    expect(await client.cancel("booking", "slow", { waitMs: 30 })).toEqual(PENDING);
    const closing = createClient({ databaseUrl: database.url });
    const cancelled = closing.cancel("booking", "closed", FOREVER);
    await eventually("the delivery", async () => (await deliveriesOf("closed")).length === 1);
    await closing.close();
    expect(await cancelled).toEqual(PENDING);
  });

  it("an event is pending once a worker of release 0.11 has handled it", async () => {
    await lease("0.11");
    const cancelled = client.cancel("booking", "old", FOREVER);
    const handle = "DELETE FROM sagascope.delivery WHERE subject = 'old' RETURNING id";
    await eventually("the delivery", async () => (await rowsOf(handle)).length === 1);
    expect(await cancelled).toEqual(PENDING);
  });
});
