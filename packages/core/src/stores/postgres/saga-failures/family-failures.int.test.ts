import { expect, it, onTestFinished } from "vitest";
import { NonRetryableError } from "../../../kernel/retry-errors.ts";
import { defineProject } from "../../../projects/define-project.ts";
import { sagaBuilder } from "../../../sagas/saga-builder.ts";
import { createTestDatabase } from "../../../testing/fixtures/test-database.ts";
import { eventually, startTestEngine } from "../../../testing/fixtures/test-engine.ts";
import { createPostgresClient } from "../client/postgres-client.ts";
import { fromPgPool } from "../sql.ts";
import { groupFailures } from "./group-failures.ts";
import { listFailureGroups } from "./list-failure-groups.ts";

const input = () => ({});
const failing = (message: string) => ({
  invoke: () => Promise.reject(new NonRetryableError(message)),
});

it("a failure in a family counts once, for the highest saga that it failed and by the deepest step and error", async () => {
  let finishRefund = (): void => undefined;
  const refund = new Promise<void>((resolve) => {
    finishRefund = resolve;
  });
  const label = sagaBuilder("label").step("print", failing("out of paper")).machine();
  const parcel = sagaBuilder("parcel").step("label", { invoke: label, input }).machine();
  const child = { invoke: parcel, input };
  const items = { ...child, items: () => [1, 2], concurrency: 2 };
  const parents = {
    order: sagaBuilder("order")
      .step("pay", { invoke: async () => null, compensate: () => refund })
      .step("ship", child)
      .machine(),
    batch: sagaBuilder("batch").forEach("ship", items).machine(),
    paused: sagaBuilder("paused")
      .step("ship", { ...child, pauseOn: "any-error" })
      .machine(),
    tolerant: sagaBuilder("tolerant")
      .forEach("ship", { ...items, tolerate: { count: 2 } })
      .step("bill", failing("no account"))
      .machine(),
  };
  const database = await createTestDatabase();
  const machines = [label, parcel, ...Object.values(parents)];
  const engine = await startTestEngine(database, defineProject({ name: "shop", machines }));
  const client = createPostgresClient({ databaseUrl: database.url });
  onTestFinished(async () => {
    finishRefund();
    await engine.stop(0);
    await client.close();
    await database.drop();
  });
  const sql = fromPgPool(database.pool);
  const groupsWhenActive = async (active: number): Promise<readonly string[]> => {
    await eventually(`${active} active sagas`, async () => {
      const { rows } = await database.pool.query(`
        SELECT count(*) FILTER (WHERE status = 'active')::int AS active, count(*) FILTER (WHERE machine_id = 'parcel')::int AS parcels
        FROM sagascope.instance`);
      return rows[0].active === active && rows[0].parcels === 6;
    });
    const { groups } = await eventually("the groups", async () => {
      await groupFailures(sql);
      const found = await listFailureGroups(sql);
      return found.ungrouped === 0 ? found : undefined;
    });
    return groups.map((one) => `${one.count} ${one.machineId} ${one.step}: ${one.title}`).sort();
  };

  for (const id of Object.keys(parents)) await client.start(id, "s-1");
  expect(await groupsWhenActive(2)).toEqual([
    "1 batch print: out of paper",
    "1 tolerant bill: no account",
    "4 parcel print: out of paper",
  ]);

  finishRefund();
  const settled = [
    "1 batch print: out of paper",
    "1 order print: out of paper",
    "1 tolerant bill: no account",
    "3 parcel print: out of paper",
  ];
  expect(await groupsWhenActive(1)).toEqual(settled);

  // A repair that ends a child again makes the trigger record its failure again.
  await database.pool.query(
    "UPDATE sagascope.instance SET revision = revision + 1 WHERE machine_id = 'label'",
  );
  expect(await groupsWhenActive(1)).toEqual(settled);
});
