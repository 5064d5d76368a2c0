import { expect, it, onTestFinished } from "vitest";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { createPostgresClient } from "../../../packages/core/src/stores/postgres/client/postgres-client.ts";
import { listLimits } from "../../../packages/core/src/stores/postgres/effects/list-limits.ts";
import { fromPgPool } from "../../../packages/core/src/stores/postgres/sql.ts";
import { diagnoseSubject } from "../../../packages/core/src/stores/postgres/subjects/diagnose-subject.ts";
import { createTestDatabase } from "../../../packages/core/src/testing/fixtures/postgres/test-database.ts";
import { startTestEngine } from "../../../packages/core/src/testing/fixtures/postgres/test-engine.ts";
import { createMemoryEngine } from "../../../packages/core/src/testing/kit/memory-engine.ts";
import { refusal } from "../sagas/forward-shop.ts";

const bank = { name: "bank", concurrency: 2 };
const PATIENT = { timeout: 60_000 };

it("a named limit is shared by the items and compensations of several machines", async () => {
  let calls = 0;
  let open = () => {};
  const gate = new Promise<void>((resolve) => {
    open = resolve;
  });
  const call = () => {
    calls += 1;
    return gate;
  };
  const payout = defineSaga("payout")
    .forEach("pay", {
      items: () => [1, 2, 3],
      concurrency: 3,
      invoke: call,
      limit: bank,
      timeoutMs: 170_000,
    })
    .machine();
  const order = defineSaga("order")
    .step("charge", { invoke: async () => null, compensate: call, compensateLimit: bank })
    .step("ship", { invoke: () => Promise.reject(refusal) })
    .machine();
  const database = await createTestDatabase();
  const engine = await startTestEngine(
    database,
    defineProject({ name: "shop", machines: [payout, order] }),
    { leaseMs: 300_000, timings: { effectLeaseMs: 300_000 } },
  );
  const client = createPostgresClient({ databaseUrl: database.url });
  onTestFinished(async () => {
    await engine.stop(0);
    await client.close();
    await database.drop();
  });
  const sql = fromPgPool(database.pool);

  await client.start(payout, "p-1");
  await expect.poll(() => calls, PATIENT).toBe(2);
  await client.start(order, "o-1");
  await expect
    .poll(() => listLimits(sql), PATIENT)
    .toMatchObject([{ machineId: "shop/*", service: "bank", running: 2, waiting: 2 }]);
  expect(JSON.stringify(await diagnoseSubject(sql, "o-1"))).toContain("concurrency limit of 2");
  open();
  await expect.poll(() => calls, PATIENT).toBe(4);
});

it("a step's key function receives the item", async () => {
  const started: string[] = [];
  const payout = defineSaga<{ payees: { bank: string }[] }>("payout")
    .forEach("pay", {
      items: ({ context }) => context.input.payees,
      concurrency: 3,
      limit: { perKey: { key: ({ item }) => item.bank, rate: { limit: 1, perMs: 1_000 } } },
      invoke: async ({ item }) => started.push(item.bank),
    })
    .machine();
  const engine = createMemoryEngine(defineProject({ name: "shop", machines: [payout] }));
  await engine.client.start(payout, "p-1", { payees: [..."aab"].map((bank) => ({ bank })) });
  await engine.advance(500);
  expect(started.sort()).toEqual(["a", "b"]);
  await engine.advance(1_000);
  expect(started).toHaveLength(3);
});

it.each([
  [{ ...bank, concurrency: 3 }, "declare the limit 'bank' differently"],
  [{ name: "bank" }, "declare the limit 'bank' differently"],
  [{}, "needs 'name', 'concurrency', 'rate' or 'perKey'"],
  [{ concurrency: 0 }, "at least 1"],
])("the limit %o is refused", (limit, message) => {
  const invoke = async () => null;
  const order = defineSaga("order").step("a", { invoke, limit: bank }).step("b", { invoke, limit });
  expect(() => defineProject({ name: "shop", machines: [order.machine()] })).toThrow(message);
});
