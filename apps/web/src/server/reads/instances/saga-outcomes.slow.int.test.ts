import {
  type Client,
  createClient,
  defineProject,
  defineSaga,
  type Engine,
  RetryPolicy,
  sagaBuilder,
} from "@sagascope/core";
import { eventually, startTestEngine } from "@sagascope/core/internal/testing";
import { afterAll, beforeAll, expect, it } from "vitest";
import { openTestDatabase, type WebTestDatabase } from "../../testing/open-test-database.ts";
import { callerAs } from "../../trpc/testing/caller-as.ts";

let answerSlowCall = () => {};
const slowAnswer = new Promise<void>((resolve) => {
  answerSlowCall = resolve;
});

const order = sagaBuilder<string, { type: "PAID" }>("order")
  .step("charge", {
    invoke: async ({ context: { input } }) => {
      if (input === "reset")
        throw Object.assign(new Error("hang up"), {
          code: "ECONNRESET",
          cause: { code: 104, message: "peer left" },
        });
      if (input === "slow") await slowAnswer;
    },
    compensate: async () => {},
    retry: new RetryPolicy({ maxAttempts: 2, baseMs: 1 }),
  })
  .waitFor("payment", { event: "PAID" })
  .machine();

const payout = defineSaga("payout")
  .step("hold", { invoke: async () => {}, compensate: async () => {} })
  .forEach("pay", { items: () => [1, 2], invoke: async () => {} })
  .step("notify", { invoke: async () => {} })
  .machine();

/** Only the first subject's `notify` runs; those of later subjects wait for the rate limit. */
const limited = { ...payout, services: { notify: { rate: { limit: 1, perMs: 3_600_000 } } } };

let database: WebTestDatabase;
let engine: Engine;
let client: Client;

beforeAll(async () => {
  database = await openTestDatabase();
  engine = await startTestEngine(
    database,
    defineProject({ name: "shop", machines: [order, limited] }),
  );
  client = createClient({ databaseUrl: database.url });
});
afterAll(async () => {
  answerSlowCall();
  await client.close();
  await engine.stop();
  await database.drop();
});

const api = () => callerAs("responder", database);
const keyOf = (subject: string) => ({ machineId: "order", subject });
const REAL = { dryRun: false, reason: "the customer called" };

const reached = (subject: string, state: string) =>
  eventually(
    `${subject} in ${state}`,
    async () =>
      (await client.get("order", subject)) &&
      (await api().instances.get(keyOf(subject))).states.join() === state,
  );

/** The status as shown by the instance page, the list and the diagnosis. */
async function shown(subject: string) {
  const { phase, phaseDetail } = await api().instances.get(keyOf(subject));
  const [row] = (await api().instances.list({ filter: { q: subject } })).rows;
  const { diagnosis } = await api().subjects.diagnosis({ subject });
  return [phaseDetail ?? phase, row?.phaseDetail ?? row?.phase, diagnosis?.summary];
}

it("the console shows a saga as cancelling while it waits for a call, and then as cancelled", async () => {
  await client.start("order", "slow", "slow");
  await reached("slow", "steps.charge");
  await api().operations.compensate({ ...keyOf("slow"), ...REAL });
  await eventually("the cancellation", async () => (await shown("slow"))[0] === "cancelling");
  expect((await shown("slow"))[2]).toContain("Its cancellation was requested");

  answerSlowCall();
  await reached("slow", "failed");
  expect(await shown("slow")).toEqual([
    "cancelled",
    "cancelled",
    "order was cancelled with compensation.",
  ]);
});

it("the diagnosis of a cancelled saga lists the steps that remain, but not a call that never started", async () => {
  await client.start("payout", "first");
  await client.result("payout", "first");
  await client.start("payout", "second");
  const stateOf = async () => JSON.stringify((await client.get("payout", "second"))?.value);
  await eventually("the waiting call", async () => (await stateOf()) === '{"steps":"notify"}');
  await client.cancel("payout", "second");
  await eventually("the cancellation", async () => (await stateOf()) === '"failed"');
  expect((await api().subjects.diagnosis({ subject: "second" })).diagnosis?.summary).toBe(
    "payout was cancelled with compensation. Compensated: hold. Not compensated: pay (has no compensation).",
  );
});

it("the console shows a terminated saga as not compensated", async () => {
  await client.start("order", "quick", "quick");
  await reached("quick", "steps.payment");
  await api().operations.terminate({ ...keyOf("quick"), ...REAL });
  await eventually(
    "the end",
    async () => (await client.get("order", "quick"))?.status === "cancelled",
  );
  expect(await shown("quick")).toEqual([
    "terminated",
    "terminated",
    "order was terminated at step payment, without compensation.",
  ]);
});

it("the console shows a saga with an unknown call outcome as compensated only after that call is compensated", async () => {
  await client.start("order", "reset", "reset");
  await reached("reset", "failed");
  expect(await shown("reset")).toEqual([
    "outcomeUnknown",
    "outcomeUnknown",
    expect.stringContaining("may have taken effect"),
  ]);
  const { calls, letters } = await api().instances.get(keyOf("reset"));
  expect(calls).toMatchObject(
    [1, 2].map((attempt) => ({
      attempts: attempt,
      errors: [{ attempt, code: "ECONNRESET", causes: [{ code: "104" }] }],
    })),
  );

  await api().deadLetters.replay({ id: letters[0]?.id ?? "", reason: "the card was charged" });
  await eventually("the compensation", async () => (await shown("reset"))[0] === "compensated");
});
