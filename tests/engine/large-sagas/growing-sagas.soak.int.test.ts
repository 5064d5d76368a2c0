import { expect, it, onTestFinished } from "vitest";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import type { MachineDefinition } from "../../../packages/core/src/projects/project.ts";
import type { SagaBuilder } from "../../../packages/core/src/sagas/builder-types.ts";
import { sagaBuilder } from "../../../packages/core/src/sagas/saga-builder.ts";
import { createPostgresClient } from "../../../packages/core/src/stores/postgres/client/postgres-client.ts";
import { listHistory } from "../../../packages/core/src/stores/postgres/instances/list-history.ts";
import { fromPgPool } from "../../../packages/core/src/stores/postgres/sql.ts";
import { createTestDatabase } from "../../../packages/core/src/testing/fixtures/postgres/test-database.ts";
import { startTestEngine } from "../../../packages/core/src/testing/fixtures/postgres/test-engine.ts";

const PATIENT = { timeout: 120_000 };
const WAIT = { timeoutMs: 120_000 };
const STEPS = ["a", "b", "c", "d", "e", "f"];
const SUBJECTS = Array.from({ length: 16 }, (_subject, at) => `o-${at}`);
/** Room for the results of about three sagas, and a cache that holds none. */
const LIMITS = { inFlightBytesMax: 3_000_000, cacheBytesMax: 1 };

const resultOf = (subject: string, step: string) => ({
  text: `${subject} ${step} 5 €`.padEnd(25_000, " and so on"),
});

function withSteps(saga: SagaBuilder, onCall: (subject: string) => void): SagaBuilder {
  return STEPS.reduce<SagaBuilder>(
    (built, step) =>
      built.step(step, {
        invoke: async ({ subject }) => {
          onCall(subject);
          return resultOf(subject, step);
        },
      }),
    saga,
  );
}

async function setUp(machines: readonly MachineDefinition[]) {
  const database = await createTestDatabase();
  const client = createPostgresClient({ databaseUrl: database.url });
  const options = { leaseMs: 300_000, timings: { effectLeaseMs: 300_000 }, limits: LIMITS };
  const engine = await startTestEngine(
    database,
    defineProject({ name: "shop", machines }),
    options,
  );
  onTestFinished(async () => {
    await engine.stop(0);
    await client.close();
    await database.drop();
  });
  return { client, pool: database.pool };
}

it(
  "above its budget, a worker finishes the sagas that have begun before it starts more",
  PATIENT,
  async () => {
    const calls: string[] = [];
    const order = withSteps(sagaBuilder("order"), (subject) => calls.push(subject)).machine();
    const { client } = await setUp([order]);
    await client.start(order, "first");
    await client.result(order, "first", WAIT);

    await Promise.all(SUBJECTS.map((subject) => client.start(order, subject)));
    for (const subject of SUBJECTS) {
      const results = Object.fromEntries(STEPS.map((step) => [step, resultOf(subject, step)]));
      expect(await client.result(order, subject, WAIT)).toEqual(results);
    }
    expect(calls).toHaveLength(STEPS.length * (SUBJECTS.length + 1));
    const begunAt = (at: number) =>
      SUBJECTS.filter((one) => calls.indexOf(one) <= at && at <= calls.lastIndexOf(one)).length;
    expect(Math.max(...calls.map((_subject, at) => begunAt(at)))).toBeLessThanOrEqual(
      SUBJECTS.length / 2,
    );
  },
);

it(
  "parents that exceed the budget leave room for their children, also after a sleep",
  PATIENT,
  async () => {
    const parcel = withSteps(
      sagaBuilder("parcel").sleep("pack", { durationMs: 1 }),
      () => undefined,
    ).machine();
    const order = withSteps(sagaBuilder("order"), () => undefined)
      .step("ship", { invoke: parcel, input: () => ({}) })
      .machine();
    const { client } = await setUp([order, parcel]);
    const subjects = SUBJECTS.slice(0, 8);
    await Promise.all(subjects.map((subject) => client.start(order, subject)));
    for (const subject of subjects)
      expect(await client.result(order, subject, WAIT)).toMatchObject({
        f: resultOf(subject, "f"),
        ship: { f: { text: expect.any(String) } },
      });
  },
);

it(
  "a large input that is sent once is stored in each place of the first call",
  PATIENT,
  async () => {
    const input = { text: '5 € \u001f \\1 $& "😀" '.repeat(3_000) };
    const seen: unknown[] = [];
    let stored: unknown;
    const order = sagaBuilder("order", { startEvent: "GO" })
      .step("charge", {
        invoke: async ({ context }) => {
          seen.push(structuredClone(context.input));
          Reflect.set(context.input as object, "text", "changed");
          stored = (
            await pool.query("SELECT call, brief_call::json AS brief FROM sagascope.effect")
          ).rows;
        },
      })
      .step("ship", { invoke: async ({ context }) => void seen.push(context.input) })
      .machine();
    const { client, pool } = await setUp([order]);
    await client.start(order, "o-1", input);
    await client.result(order, "o-1", WAIT);
    expect(seen).toEqual([input, input]);
    const event = { payload: input };
    expect(stored).toMatchObject([
      { call: { context: { input }, event }, brief: { context: {}, event } },
    ]);
  },
);

it("the history of a saga with a large input restores each snapshot", PATIENT, async () => {
  const input = { text: "5 € 😀 ".repeat(6_000) };
  const saga = sagaBuilder("order").step("check", { invoke: async () => null });
  const order = withSteps(saga, () => undefined).machine();
  const { client, pool } = await setUp([order]);
  await client.start(order, "o-1", input);
  await client.result(order, "o-1", WAIT);
  const history = await listHistory(fromPgPool(pool), "order", "o-1");
  expect(history).toMatchObject(
    Array.from({ length: STEPS.length + 2 }, () => ({ snapshot: { context: { input } } })),
  );
});
