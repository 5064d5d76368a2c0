import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import { CANCEL_EVENT } from "../../../packages/core/src/envelope/event-names.ts";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { createPostgresClient } from "../../../packages/core/src/stores/postgres/client/postgres-client.ts";
import { planErasure } from "../../../packages/core/src/stores/postgres/erasure/plan-erasure.ts";
import { runErasure } from "../../../packages/core/src/stores/postgres/erasure/run-erasure.ts";
import { fromPgPool } from "../../../packages/core/src/stores/postgres/sql.ts";
import {
  createTestDatabase,
  type TestDatabase,
} from "../../../packages/core/src/testing/fixtures/postgres/test-database.ts";
import { startTestEngine } from "../../../packages/core/src/testing/fixtures/postgres/test-engine.ts";
import { HOUR_MS } from "../sagas/forward-shop.ts";

let voidLabel = async (): Promise<void> => undefined;

const ship = defineSaga("ship")
  .step("label", { invoke: async () => 1, compensate: () => voidLabel() })
  .waitFor("pickup", { event: "PICKED", timeoutMs: HOUR_MS })
  .machine();
const order = defineSaga<string>("order")
  .step("ship", { invoke: ship, input: () => ({ size: 1 }) })
  .waitFor("payment", { event: "PAID", timeoutMs: HOUR_MS })
  .machine();
const project = defineProject({
  name: "shop",
  topics: ["in", "events"],
  // All of a parent's commands have the same `dedupKey`, and its cancellation fails the schema.
  machines: [order, { ...ship, dedupKey: ({ id, type }) => (type === "PICKED" ? id : "same") }],
  routes: [{ topic: "in", type: "recall", machine: "ship", event: CANCEL_EVENT, validate: true }],
  schemas: { recall: { type: "object", required: ["ticket"] } },
});

let database: TestDatabase;
let engine: Awaited<ReturnType<typeof startTestEngine>>;
let client: ReturnType<typeof createPostgresClient>;

beforeAll(async () => {
  database = await createTestDatabase();
  engine = await startTestEngine(database, project);
  client = createPostgresClient({ databaseUrl: database.url });
});

afterAll(async () => {
  await engine.stop(0);
  await client.close();
  await database.drop();
});

const childOf = (subject: string): string => `order/${subject}/ship/1`;
const polled = (select: string, subject: string) =>
  expect.poll(
    async () =>
      JSON.stringify((await database.pool.query(`${select} WHERE subject = $1`, [subject])).rows),
    { timeout: 25_000 },
  );
const stateOf = (subject: string) =>
  polled("SELECT states, phase FROM sagascope.instance", subject);
const lettersOf = (subject: string) =>
  polled("SELECT reason, errors FROM sagascope.dead_letter", subject);

async function start(subject: string, customer = "Ada"): Promise<void> {
  await client.start(order, subject, customer);
  await stateOf(childOf(subject)).toContain("pickup");
}

async function completeChild(subject: string): Promise<void> {
  await client.send("ship", childOf(subject), { type: "PICKED" });
  await stateOf(subject).toContain("payment");
}

/** @returns the dry run's warnings */
async function erase(subject: string): Promise<string> {
  const sql = fromPgPool(database.pool);
  const { id, hash, words } = await planErasure(sql, {
    subjects: [subject],
    endRunning: true,
    actor: "test",
  });
  await runErasure(sql, { id, hash, actor: "test", reason: "requested" });
  return words.warnings.join("\n");
}

it("a new parent with an erased subject runs its child with the same input", async () => {
  await start("o-again");
  await completeChild("o-again");
  expect(await erase("o-again")).not.toContain("parent");
  await start("o-again", "Grace");
  await completeChild("o-again");
});

it.each(["running", "completed"])(
  "a %s child is undone despite its dedupKey and schema",
  async (subject) => {
    await start(subject);
    if (subject === "completed") await completeChild(subject);
    await client.cancel(order, subject);
    await stateOf(subject).toContain("cancelled");
    await stateOf(childOf(subject)).toContain("cancelled");
    await lettersOf(subject).toBe("[]");
  },
);

it("erasing a running child warns, and its parent reports an unknown outcome", async () => {
  await start("o-waiting");
  expect(await erase(childOf("o-waiting"))).toContain("1 running parent will lose a child saga");
  await lettersOf("o-waiting").toMatch(/unknown.*was deleted/);
});

it("a parent reports an unknown outcome if the child that it is cancelling is erased", async () => {
  const held = new Promise<void>((resolve) => onTestFinished(() => resolve()));
  voidLabel = () => held;
  await start("o-cancelling");
  await client.cancel(order, "o-cancelling");
  await stateOf(childOf("o-cancelling")).toContain("compensating");
  await erase(childOf("o-cancelling"));
  await lettersOf("o-cancelling").toMatch(/unknown.*was deleted/);
});

it("erasing a completed child warns, and its parent fails to undo it", async () => {
  await start("o-undoing");
  await completeChild("o-undoing");
  expect(await erase(childOf("o-undoing"))).toContain("1 running parent");
  await client.cancel(order, "o-undoing");
  await stateOf("o-undoing").toContain("compensationFailed");
  await lettersOf("o-undoing").toContain("was deleted");
});
