import { randomBytes } from "node:crypto";
import { afterAll, beforeAll, expect, it } from "vitest";
import type { Client } from "../../client/client.ts";
import type { EffectCall } from "../../ports/step-commit.ts";
import { defineProject } from "../../projects/define-project.ts";
import type { SagaBuilder } from "../../sagas/builder-types.ts";
import { defineSaga } from "../../sagas/define-saga.ts";
import { RetryPolicy } from "../../sagas/retry-policy.ts";
import { sagaBuilder } from "../../sagas/saga-builder.ts";
import { createClient } from "../../stores/create-client.ts";
import { listHistory } from "../../stores/postgres/instances/list-history.ts";
import { awaitCommand } from "../../stores/postgres/operations/find-command.ts";
import { requestCommand } from "../../stores/postgres/operations/request-command.ts";
import { REFERENCES_SETTING } from "../../stores/postgres/results/reference-switch.ts";
import { RETRYING_WORK } from "../../stores/postgres/retries/retry-sql.ts";
import { writeSetting } from "../../stores/postgres/settings.ts";
import { fromPgPool } from "../../stores/postgres/sql.ts";
import {
  type CountingPool,
  makeCountingPool,
} from "../../testing/fixtures/postgres/counting-pool.ts";
import {
  createTestDatabase,
  type TestDatabase,
} from "../../testing/fixtures/postgres/test-database.ts";
import { startTestEngine } from "../../testing/fixtures/postgres/test-engine.ts";
import type { Engine } from "../engine.ts";

const RESULT = 2_000;
const STEPS = 30;
const ATTEMPTS = 12;
/** Text that does not compress. */
const textOf = (length: number): string => randomBytes(length / 2).toString("hex");

const long = Array.from({ length: STEPS })
  .reduce<SagaBuilder>(
    (saga, _, at) => saga.step(`step${at}`, { invoke: async () => ({ text: textOf(RESULT) }) }),
    sagaBuilder("long"),
  )
  .machine();

const payroll = defineSaga<{ payees: string[] }>("payroll")
  .forEach("pay", {
    items: ({ context }) => context.input.payees,
    concurrency: 20,
    invoke: async () => 1,
  })
  .machine();

const echo = sagaBuilder<{ text: string }>("echo")
  .step("first", { invoke: async ({ context }) => ({ text: context.input.text.slice(0, 400) }) })
  .step("second", { invoke: async ({ context }) => ({ ...context.results.first, pin: "4711" }) })
  .machine();

const ODD_RESULTS = ["é", "😀", '"\u0000\\', "\ud800", "a"].map((unit) => ({
  text: unit.repeat(1_200),
}));
const odd = ODD_RESULTS.reduce<SagaBuilder>(
  (saga, result, at) => saga.step(`step${at}`, { invoke: async () => result }),
  sagaBuilder("odd"),
)
  .step("last", {
    invoke: ({ attempt }) => (attempt === 1 ? Promise.reject(new Error("down")) : secondAttempt),
    retry: new RetryPolicy({ maxAttempts: 2, baseMs: 1, maxMs: 1 }),
  })
  .machine();
let endSecondAttempt: (result: number) => void;
const secondAttempt = new Promise((resolve) => {
  endSecondAttempt = resolve;
});

const refunded: unknown[] = [];
const mailing = sagaBuilder<{ text: string }>("mailing")
  .step("send", {
    invoke: () => Promise.reject(Object.assign(new Error("hang up"), { code: "ECONNRESET" })),
    retry: new RetryPolicy({ maxAttempts: ATTEMPTS, baseMs: 1, maxMs: 1 }),
    compensate: async ({ context }) => refunded.push(context.input),
  })
  .machine();

let database: TestDatabase;
let engine: Engine;
let client: Client;
let counting: CountingPool;

beforeAll(async () => {
  database = await createTestDatabase();
  await writeSetting(fromPgPool(database.pool), REFERENCES_SETTING, 1e9); // every context is stored whole
  const project = defineProject({ name: "bytes", machines: [long, payroll, mailing, echo, odd] });
  engine = await startTestEngine(database, project, {
    wrapPool(pool) {
      counting = makeCountingPool(pool);
      return counting.pool;
    },
  });
  client = createClient({ databaseUrl: database.url });
});
afterAll(async () => {
  await Promise.all([client.close(), engine.stop()]);
  await database.drop();
});

/** The characters that the process serializes, and that the worker sends in its commits, while a saga runs. */
async function costOf(machine: string, input?: object) {
  const { stringify } = JSON;
  let serialized = 0;
  JSON.stringify = (...args: unknown[]) => {
    const text = Reflect.apply(stringify, JSON, args);
    serialized += text?.length ?? 0;
    return text;
  };
  try {
    counting.takeLength();
    const subject = textOf(8);
    await client.start(machine, subject, input);
    await client.result(machine, subject, { timeoutMs: 120_000 });
    return { serialized, sent: counting.takeLength() };
  } finally {
    JSON.stringify = stringify;
  }
}

it("serializes each result a fixed number of times, and sends the context twice per step", async () => {
  await costOf("long"); // XState interprets a worker's first instance, and later ones replay its plans
  const { serialized, sent } = await costOf("long");
  expect(serialized / (STEPS * RESULT)).toBeLessThan(14);
  // The contexts of all steps together. One copy is the instance's, and the other the next call's.
  const contexts = (RESULT * STEPS * (STEPS + 1)) / 2;
  expect(sent / contexts).toBeGreaterThan(2); // proves that texts in pieces are counted
  expect(sent / contexts).toBeLessThan(2.7);
});

it("stores large results exactly in the call and the history, and finds the retry of such a call", async () => {
  const sql = fromPgPool(database.pool);
  await client.start(odd, "o-1", {});
  const retrying = () =>
    sql.query<{ call: EffectCall }>(
      "test",
      `SELECT call FROM (${RETRYING_WORK}) r WHERE NOT is_timer`,
    );
  await expect.poll(retrying, { timeout: 60_000 }).toHaveLength(1);
  const [retry] = await retrying();
  expect(Object.values(retry?.call.context.results ?? {})).toEqual(ODD_RESULTS);

  endSecondAttempt(1);
  await client.result(odd, "o-1");
  const history = await listHistory(sql, "odd", "o-1", {});
  const results = history.map(({ snapshot }) => Object.values(Object(snapshot).context.results));
  expect(results.slice(0, 6)).toEqual([0, 1, 2, 3, 4, 5].map((done) => ODD_RESULTS.slice(0, done)));
  expect(results.at(-1)).toEqual([...ODD_RESULTS, 1]);
});

it("serializes as much for each item of a long list as of a short one", async () => {
  const perItem = async (length: number) => {
    const payees = Array.from({ length }, () => textOf(500));
    return (await costOf("payroll", { payees })).serialized / length;
  };
  expect((await perItem(400)) / (await perItem(50))).toBeLessThan(1.5);
});

it("gives each of many large sagas its own calls and last event, although their rows take several statements", async () => {
  const texts = Array.from({ length: 24 }, (_, at) =>
    `${at} `.padEnd(at % 3 ? 30_000 : 150_000, "é"),
  );
  await Promise.all(texts.map((text, at) => client.start(echo, `e-${at}`, { text })));
  await Promise.all(texts.map((_, at) => client.result(echo, `e-${at}`)));
  const { rows } = await database.pool.query(
    `SELECT v.envelope -> 'data' AS context,
       (SELECT json_agg(e.output -> 'text') FROM sagascope.effect e WHERE e.subject = v.subject) AS outputs
     FROM sagascope.event v WHERE v.machine_id = 'echo' AND v.envelope -> 'data' -> 'results' IS NOT NULL
     ORDER BY substr(v.subject, 3)::int`,
  );
  for (const { context } of rows) expect(context.results.second).not.toHaveProperty("pin");
  expect(rows).toMatchObject(
    texts.map((whole) => {
      const text = whole.slice(0, 400);
      const results = { first: { text }, second: { text } };
      return { context: { input: { text: whole }, results }, outputs: [text, text] };
    }),
  );
});

it("keeps a large context only with the first and the last attempt, and a replay gets it", async () => {
  const input = { text: textOf(10_000) };
  await client.start(mailing, "m-1", input);
  const { deadLetterId: letterId } = await client.result(mailing, "m-1").catch((error) => error);
  const { rows } = await database.pool.query(
    "SELECT length(call::text) > 10000 AS whole FROM sagascope.effect WHERE subject = 'm-1' ORDER BY id",
  );
  expect(rows.map(({ whole }) => whole)).toEqual([true, ...Array(ATTEMPTS - 2).fill(false), true]);

  // A late success can name any attempt.
  await database.pool.query(
    "UPDATE sagascope.dead_letter SET work_key = regexp_replace(work_key, '\\d+$', '9') WHERE id = $1",
    [letterId],
  );
  const sql = fromPgPool(database.pool);
  const by = { project: "bytes", actor: "mara", reason: "a test", dryRun: false };
  await awaitCommand(
    sql,
    await requestCommand(sql, { ...by, kind: "replay", target: { letterId } }),
    {
      timeoutMs: 60_000,
    },
  );
  expect(refunded).toEqual([input]);
});
