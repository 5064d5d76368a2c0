import { describe, expect, it, onTestFinished } from "vitest";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { createPostgresClient } from "../../../packages/core/src/stores/postgres/client/postgres-client.ts";
import { createTestDatabase } from "../../../packages/core/src/testing/fixtures/postgres/test-database.ts";
import { startTestEngine } from "../../../packages/core/src/testing/fixtures/postgres/test-engine.ts";
import { openPostgresBackend } from "../simulation/postgres-backend.ts";
import { pendingContract } from "./pending.contract.ts";
import { createSlowBank } from "./slow-bank.ts";

describe("calls that finish later, on PostgreSQL", () =>
  pendingContract(async () => {
    const backend = await openPostgresBackend();
    onTestFinished(backend.close);
    return backend;
  }));

it("a hint reaches a worker that does not poll, and client.step awaits its lookup", async () => {
  const { bank, charge } = createSlowBank();
  const order = defineSaga("order")
    .step("charge", charge)
    .waitFor("pickUp", { event: "picked" })
    .machine();
  const database = await createTestDatabase();
  const client = createPostgresClient({ databaseUrl: database.url });
  const project = defineProject({ name: "shop", machines: [order] });
  const engine = await startTestEngine(database, project, { timings: { claimMs: 3_600_000 } });
  onTestFinished(async () => {
    await engine.stop(0);
    await client.close();
    await database.drop();
  });
  await client.start(order, "o-1", {});
  expect(await client.step(order, "o-1", "charge")).toMatchObject({ status: "pending" });
  await database.pool.query("UPDATE sagascope.effect SET due_at = due_at + interval '1 hour'");

  bank.finish("applied");
  await client.wake(order, "o-1");

  expect(await client.step(order, "o-1", "charge")).toMatchObject({ status: "succeeded" });
});
