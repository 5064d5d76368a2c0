import { afterAll, beforeAll, expect, it } from "vitest";
import { NonRetryableError } from "../../../kernel/retry-errors.ts";
import { defineProject } from "../../../projects/define-project.ts";
import { defineSaga } from "../../../sagas/define-saga.ts";
import { createTestDatabase } from "../../../testing/fixtures/postgres/test-database.ts";
import { startTestEngine } from "../../../testing/fixtures/postgres/test-engine.ts";
import { createClient } from "../../create-client.ts";
import { listFailureGroups } from "../saga-failures/list-failure-groups.ts";
import { fromPgPool } from "../sql.ts";
import { findStepOutage } from "./find-step-outage.ts";

const refuse = async ({
  context,
}: {
  readonly context: { readonly input: { fails: boolean } };
}) => {
  if (context.input.fails) throw new NonRetryableError("refused");
};
const order = defineSaga<{ fails: boolean }>("order")
  .step("coupon", { invoke: refuse, continueOn: "refusal" })
  .step("charge", { invoke: refuse, rounds: 2 })
  .machine();

let database: Awaited<ReturnType<typeof createTestDatabase>>;
let engine: Awaited<ReturnType<typeof startTestEngine>>;

beforeAll(async () => {
  database = await createTestDatabase();
  engine = await startTestEngine(database, defineProject({ name: "shop", machines: [order] }));
  const client = createClient({ databaseUrl: database.url });
  for (let at = 0; at < 56; at += 1) {
    await client.start("order", `o-${at}`, { fails: at >= 6 });
    // A busy worker starts a backlog in any order, and these must precede the outage.
    if (at < 6) await client.result("order", `o-${at}`);
  }
  await client.close();
}, 120_000);
afterAll(async () => {
  await engine.stop();
  await database.drop();
});

it("blames the step whose last round was refused, and not one after which the sagas continued", async () => {
  const sql = fromPgPool(database.pool);
  await expect
    .poll(async () => (await listFailureGroups(sql)).sagaCount, { timeout: 90_000, interval: 500 })
    .toBe(50);
  const outageAt = (step: string) =>
    findStepOutage(sql, { machineId: "order", subject: "o-55", step, kind: "call" });
  expect(await outageAt("charge")).toMatchObject({ of: "all" });
  expect(await outageAt("coupon")).toBeUndefined();
}, 120_000);

it("finds an outage and its end, whichever saga of a batch failed last", async () => {
  const sql = fromPgPool(database.pool);
  const batch = Array.from({ length: 50 }, (_, at) => `o-${6 + at}`);
  const outagesByLastFailure = async () => {
    const outages = new Set();
    for (const subject of batch) {
      await database.pool.query(
        "UPDATE sagascope.saga_failure SET failed_at = now() WHERE subject = $1",
        [subject],
      );
      const step = { machineId: "order", subject, step: "charge", kind: "call" } as const;
      outages.add((await findStepOutage(sql, step))?.of);
    }
    return [...outages];
  };
  expect(await outagesByLastFailure()).toEqual(["all"]);

  const client = createClient({ databaseUrl: database.url });
  for (let at = 56; at < 66; at += 1) {
    await client.start("order", `o-${at}`, { fails: false });
    await client.result("order", `o-${at}`);
  }
  await client.close();
  expect(await outagesByLastFailure()).toEqual([undefined]);
}, 120_000);
