import { expect, it, onTestFinished } from "vitest";
import { NonRetryableError } from "../../../kernel/retry-errors.ts";
import { defineProject } from "../../../projects/define-project.ts";
import { defineSaga } from "../../../sagas/define-saga.ts";
import { createTestDatabase } from "../../../testing/fixtures/postgres/test-database.ts";
import { eventually, startTestEngine } from "../../../testing/fixtures/postgres/test-engine.ts";
import { createPostgresClient } from "../client/postgres-client.ts";
import { fromPgPool } from "../sql.ts";
import { groupFailures } from "./group-failures.ts";
import { listFailureGroups } from "./list-failure-groups.ts";

const input = () => ({});
const failing = (message: string) => ({
  invoke: () => Promise.reject(new NonRetryableError(message)),
});

function gate() {
  let open = (): void => undefined;
  const opened = new Promise<void>((resolve) => {
    open = resolve;
  });
  onTestFinished(open);
  return { open, opened };
}

async function startShop(machines: Parameters<typeof defineProject>[0]["machines"]) {
  const database = await createTestDatabase();
  const engine = await startTestEngine(database, defineProject({ name: "shop", machines }));
  const client = createPostgresClient({ databaseUrl: database.url });
  onTestFinished(async () => {
    await engine.stop(0);
    await client.close();
    await database.drop();
  });
  const { pool } = database;
  const sql = fromPgPool(pool);
  const groupsWhenActive = async (active: number, parcels: number): Promise<readonly string[]> => {
    await eventually(`${active} active sagas`, async () => {
      const { rows } = await pool.query(`
        SELECT count(*) FILTER (WHERE status = 'active')::int AS active, count(*) FILTER (WHERE machine_id = 'parcel')::int AS parcels
        FROM sagascope.instance`);
      return rows[0].active === active && rows[0].parcels === parcels;
    });
    const { groups } = await eventually("the groups", async () => {
      await groupFailures(sql);
      const found = await listFailureGroups(sql);
      return found.ungrouped === 0 ? found : undefined;
    });
    return groups.map((one) => `${one.count} ${one.machineId} ${one.step}: ${one.title}`).sort();
  };
  /** A repair that ends a child again makes the trigger record its failure again. */
  const endLabelsAgain = () =>
    pool.query("UPDATE sagascope.instance SET revision = revision + 1 WHERE machine_id = 'label'");
  return { pool, client, groupsWhenActive, endLabelsAgain };
}

it("a failure in a family counts once, for the highest saga that it failed and by the deepest step and error", async () => {
  const label = defineSaga("label").step("print", failing("out of paper")).machine();
  const parcel = defineSaga("parcel").step("label", { invoke: label, input }).machine();
  const child = { invoke: parcel, input };
  const items = { ...child, items: () => [1, 2], concurrency: 2 };
  const parents = {
    order: defineSaga("order")
      .step("pay", { invoke: async () => null, compensate: () => refund.opened })
      .step("ship", child)
      .machine(),
    batch: defineSaga("batch").forEach("ship", items).machine(),
    paused: defineSaga("paused")
      .step("ship", { ...child, pauseOn: "any-error" })
      .machine(),
    tolerant: defineSaga("tolerant")
      .forEach("ship", { ...items, tolerate: { count: 2 } })
      .step("bill", failing("no account"))
      .machine(),
  };
  const machines = [label, parcel, ...Object.values(parents)];
  const { client, groupsWhenActive, endLabelsAgain } = await startShop(machines);
  const refund = gate();

  for (const id of Object.keys(parents)) await client.start(id, "s-1");
  expect(await groupsWhenActive(2, 6)).toEqual([
    "1 batch print: out of paper",
    "1 tolerant bill: no account",
    "4 parcel print: out of paper",
  ]);

  refund.open();
  const settled = [
    "1 batch print: out of paper",
    "1 order print: out of paper",
    "1 tolerant bill: no account",
    "3 parcel print: out of paper",
  ];
  expect(await groupsWhenActive(1, 6)).toEqual(settled);

  await endLabelsAgain();
  expect(await groupsWhenActive(1, 6)).toEqual(settled);
});

it.each([
  ["succeeds", async () => null],
  ["fails", failing("no refund").invoke],
])(
  "a failure counts once if the saga between it and the root was cancelled, and its compensation %s",
  async (_, compensation) => {
    const label = defineSaga<{ isSlow: boolean }>("label")
      .step("buy", {
        invoke: async ({ context }) => (context.input.isSlow ? null : refunding.opened),
        compensate: async ({ context }) => {
          if (!context.input.isSlow) return null;
          refunding.open();
          await refund.opened;
          return compensation();
        },
      })
      .step("print", failing("out of paper"))
      .machine();
    const parcel = defineSaga<{ isSlow: boolean }>("parcel")
      .step("label", { invoke: label, input: ({ context }) => context.input })
      .machine();
    const batch = defineSaga("batch")
      .forEach("ship", {
        items: () => [false, true],
        invoke: parcel,
        input: ({ item }) => ({ isSlow: item }),
        concurrency: 2,
      })
      .machine();
    const shop = await startShop([label, parcel, batch]);
    const [refunding, refund] = [gate(), gate()];

    // The second label has failed and is compensating when the first one fails the batch, which cancels the second parcel.
    await shop.client.start("batch", "s-1");
    await eventually("the second parcel's cancellation", async () => {
      const text =
        "SELECT FROM sagascope.instance WHERE sagascope.whole(snapshot) -> 'context' -> 'cancellation' IS NOT NULL";
      return (await shop.pool.query(text)).rowCount === 1;
    });
    refund.open();

    const groups = await shop.groupsWhenActive(0, 2);
    const { rows } = await shop.pool.query(
      "SELECT machine_id FROM sagascope.instance WHERE status = 'cancelled'",
    );
    expect(rows).toEqual([{ machine_id: "parcel" }]);
    expect(groups).toEqual(["1 batch print: out of paper"]);
    await shop.endLabelsAgain();
    expect(await shop.groupsWhenActive(0, 2)).toEqual(groups);
  },
);
