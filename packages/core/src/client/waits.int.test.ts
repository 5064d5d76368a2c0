import { afterAll, beforeAll, expect, it } from "vitest";
import { NonRetryableError } from "../kernel/retry-errors.ts";
import { defineProject } from "../projects/define-project.ts";
import { defineSaga } from "../sagas/define-saga.ts";
import { createClient } from "../stores/create-client.ts";
import {
  createTestDatabase,
  type TestDatabase,
} from "../testing/fixtures/postgres/test-database.ts";
import { eventually, startTestEngine } from "../testing/fixtures/postgres/test-engine.ts";
import type { Client } from "./client.ts";

const order = defineSaga("order")
  .step("charge", { invoke: () => Promise.reject(new NonRetryableError("declined")) })
  .machine();

const END_LEDGER_READ = `
  SELECT pg_terminate_backend(pid, 5000) FROM pg_stat_activity
  WHERE datname = current_database() AND wait_event_type = 'Lock' AND query LIKE '%sagascope.whole(i.snapshot)%'`;

let database: TestDatabase;
let client: Client;

beforeAll(async () => {
  database = await createTestDatabase();
  const machines = [{ ...order, services: { charge: { attemptsMax: 1 } } }];
  const engine = await startTestEngine(database, defineProject({ name: "shop", machines }));
  client = createClient({ databaseUrl: database.url });
  await client.start(order, "o-1", undefined);
  await eventually("the end", async () => (await client.get(order, "o-1"))?.status === "done");
  await engine.stop(0);
});
afterAll(async () => {
  await client.close();
  await database.drop();
});

it.each([
  ["result", () => client.result(order, "o-1"), { reason: "failed" }],
  ["step", () => client.step(order, "o-1", "charge"), { status: "failed" }],
])(
  "%s reports a failed saga although reading its ledger loses the connection",
  async (_, wait, failed) => {
    const undisturbed = await wait().catch((thrown) => thrown);
    expect(undisturbed).toMatchObject(failed);

    const holder = await database.pool.connect();
    // Of the statements of a repeated wait, only the ledger's reads this table.
    await holder.query("BEGIN; LOCK sagascope.machine_version");
    const outcome = wait().catch((thrown) => thrown);
    try {
      for (let losses = 0; losses < 2; losses++)
        await eventually(
          "the read",
          async () => (await database.pool.query(END_LEDGER_READ)).rowCount === 1,
        );
    } finally {
      holder.release(true);
    }

    expect(await outcome).toEqual(undisturbed);
  },
);
