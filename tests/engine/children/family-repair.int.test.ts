import { afterAll, beforeAll, expect, it, vi } from "vitest";
import type {
  InstanceRequest,
  LetterRequest,
} from "../../../packages/core/src/operations/commands/command-request.ts";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { RetryPolicy } from "../../../packages/core/src/sagas/retry-policy.ts";
import { createPostgresClient } from "../../../packages/core/src/stores/postgres/client/postgres-client.ts";
import { awaitCommand } from "../../../packages/core/src/stores/postgres/operations/find-command.ts";
import { requestCommand } from "../../../packages/core/src/stores/postgres/operations/request-command.ts";
import { fromPgPool } from "../../../packages/core/src/stores/postgres/sql.ts";
import {
  createTestDatabase,
  type TestDatabase,
} from "../../../packages/core/src/testing/fixtures/postgres/test-database.ts";
import { startTestEngine } from "../../../packages/core/src/testing/fixtures/postgres/test-engine.ts";
import { createBank } from "./family-shop.ts";

const PATIENT = { timeout: 60_000 };
const bank = createBank();
const input = () => ({});
const customs = defineSaga("customs")
  .step("duties", bank.step("duties"))
  .sleep("review", { durationMs: 1 })
  .step("file", { ...bank.step("file"), retry: new RetryPolicy({ baseMs: 1 }) })
  .machine();
const shipment = defineSaga("shipment").step("clear", { invoke: customs, input }).machine();
const order = defineSaga("order")
  .step("charge", bank.step("charge"))
  .step("ship", { invoke: shipment, input })
  .step("send", bank.step("send"))
  .machine();

let database: TestDatabase;
let engine: Awaited<ReturnType<typeof startTestEngine>>;
let client: ReturnType<typeof createPostgresClient>;

beforeAll(async () => {
  database = await createTestDatabase();
  const project = defineProject({ name: "shop", machines: [order, shipment, customs] });
  engine = await startTestEngine(database, project, {
    leaseMs: 300_000,
    timings: { effectLeaseMs: 300_000 },
  });
  client = createPostgresClient({ databaseUrl: database.url });
});

afterAll(async () => {
  await client.close();
  await engine.stop(0);
  await database.drop();
});

type Common = "project" | "actor" | "dryRun";

async function request(command: Omit<LetterRequest, Common> | Omit<InstanceRequest, Common>) {
  const sql = fromPgPool(database.pool);
  const common = { project: "shop", actor: "test", reason: "checked", dryRun: false };
  const id = await requestCommand(sql, { ...common, ...command });
  return (await awaitCommand(sql, id, { timeoutMs: PATIENT.timeout }))?.result;
}

const act = (action: InstanceRequest["action"]) =>
  request({ kind: "instance", target: { machineId: "order", subject: "o-1" }, action });
const reach = (state: string) =>
  vi.waitFor(async () => expect((await client.get(order, "o-1"))?.value).toBe(state), PATIENT);
const openLetters = async () =>
  (
    await database.pool.query(
      "SELECT id, consumer FROM sagascope.dead_letter WHERE resolved_at IS NULL",
    )
  ).rows;

it("a family is resumed, answered and restarted from its root, and each step is in effect once", async () => {
  bank.faults.set("send", "refused").set("undo duties", "refused");
  await client.start(order, "o-1", {});
  await reach("compensationFailed");
  expect(await openLetters()).toMatchObject([{ consumer: "customs" }]);

  bank.faults.clear();
  expect(await act({ kind: "resume" })).toMatchObject({ cause: { machineId: "customs" } });
  await reach("failed");
  expect([bank.books(), await openLetters()]).toEqual([[], []]);

  bank.faults.set("file", "unconfirmed");
  await act({ kind: "restart" });
  await reach("failed");
  const [{ id: letterId }, ...others] = await openLetters();
  expect([bank.books(), others]).toEqual([["file"], []]);
  await request({ kind: "resolve", target: { letterId } });
  expect(await act({ kind: "restart" })).toMatchObject({ outcome: "refused" });
  await request({ kind: "resolve", target: { letterId }, answer: "kept" });

  bank.faults.clear();
  await act({ kind: "restart" });
  await reach("completed");
  expect(bank.books()).toEqual(["charge", "duties", "file", "send"]);
});
