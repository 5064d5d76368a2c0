// A program written against release 0.4.0 (commit a43e38e6). It must keep compiling and running unchanged.
// DATABASE_URL=<an empty database> node --import sagascope/register 0.4.0.ts
import assert from "node:assert/strict";
import {
  type CallLimit,
  defineProject,
  fromSaga,
  fromXState,
  NonRetryableError,
  RetryPolicy,
  type SagaOptions,
  sagaBuilder,
} from "sagascope";
import { NoResultError } from "sagascope/client";
import { createClient } from "sagascope/client/postgres";
import { type LedgerEntry, silentLogger } from "sagascope/core";
import { createMemoryEngine } from "sagascope/testing";
import { startWorker } from "sagascope/worker";
import { setup } from "xstate";

const undone: string[] = [];
const options: SagaOptions = { unrecognizedErrors: "unknown" };
const limit: CallLimit = { concurrency: 2 };

const payment = sagaBuilder<{ card: string }>("payment", options)
  .step("check", { invoke: async ({ context }) => context.input.card.length, readOnly: true })
  .step("charge", {
    async invoke({ context }) {
      if (context.input.card === "expired") throw new NonRetryableError("card declined");
      return { id: `ch-${context.input.card}` };
    },
    compensate: async ({ result }) => void undone.push(result?.id ?? ""),
    limit,
  })
  .machine();

const order = sagaBuilder<{ card: string; address: string }>("order", options)
  .step("pay", { invoke: payment, input: ({ context }) => ({ card: context.input.card }) })
  .step("ship", {
    async invoke({ context }) {
      if (context.input.address === "nowhere") throw new NonRetryableError("no such address");
      if (context.input.address === "unclear") throw new Error("the carrier did not say");
      return { chargeId: context.results.pay.charge.id };
    },
    pivot: true,
    retry: new RetryPolicy({ maxAttempts: 2, baseMs: 10, maxElapsedMs: 60_000 }),
  })
  .forEach("notify", {
    items: () => ["mail", "sms"],
    tolerate: { share: 1 },
    async invoke({ item }) {
      if (item === "sms") throw new NonRetryableError("no number");
      return item;
    },
  })
  .machine();

const offer = sagaBuilder("offer")
  .waitFor("answer", {
    event: ["offer.accepted", "offer.declined"],
    timeoutMs: 1_000,
    onTimeout: "continue",
  })
  .machine();

const renewal = setup({ actors: { pay: fromSaga(payment) } }).createMachine({
  id: "renewal",
  initial: "paying",
  states: {
    paying: { invoke: { src: "pay", input: { card: "visa" }, onDone: "paid", onError: "lapsed" } },
    paid: { type: "final" },
    lapsed: { type: "final" },
  },
});

const project = defineProject({
  name: "shop",
  machines: [order, payment, offer, fromXState(renewal)],
});
const engine = createMemoryEngine(project);

/** Fails to compile if a state is added, as an application's exhaustive switch would. */
const LABELS: Record<LedgerEntry["state"], string> = {
  applied: "in effect",
  undone: "undone",
  refused: "no effect",
  assumed: "no effect assumed",
  unknown: "unknown",
  declared: "declared",
};
async function ledgerOf(subject: string): Promise<string[] | undefined> {
  const instance = await engine.client.get(order, subject);
  return instance?.ledger?.map(({ step, state }) => `${step}: ${LABELS[state]}`);
}

await engine.client.start(order, "declined", { card: "expired", address: "Rome" });
await assert.rejects(engine.client.result(order, "declined"), NoResultError);
assert.deepEqual(await ledgerOf("declined"), ["pay: no effect"]);

await engine.client.start(order, "refunded", { card: "amex", address: "nowhere" });
await assert.rejects(engine.client.result(order, "refunded"), { reason: "failed" });
assert.deepEqual(await ledgerOf("refunded"), ["pay: undone", "ship: no effect"]);

await engine.client.start(order, "paused", { card: "visa", address: "unclear" });
await engine.client.start(offer, "ignored", {});
await engine.client.start("renewal", "may");
await engine.advance(120_000);
assert.deepEqual(
  (await engine.openLetters()).map(({ reason }) => reason),
  ["paused"],
);
assert.deepEqual(await ledgerOf("paused"), ["pay: in effect", "ship: unknown"]);
assert.deepEqual(undone, ["ch-amex"]);
assert.deepEqual((await engine.client.get(offer, "ignored"))?.value, "completed");
assert.deepEqual((await engine.client.get("renewal", "may"))?.value, "paid");

const databaseUrl = process.env.DATABASE_URL ?? "";
const worker = await startWorker(project, { databaseUrl, logger: silentLogger });
const client = createClient({ databaseUrl });
await client.start(order, "shipped", { card: "visa", address: "Rome" });
const { ship, notify } = await client.result(order, "shipped");
assert.equal(ship.chargeId, "ch-visa");
assert.deepEqual(
  notify.map(({ status }) => status),
  ["succeeded", "failed"],
);
await worker.stop();
await client.close();
console.log("done");
