// A program written against release 0.5.0 (commit a9d0cd81). It must keep compiling and running unchanged.
// DATABASE_URL=<an empty database> node --import sagascope/register 0.5.0.ts
import assert from "node:assert/strict";
import type { Answer } from "@sagascope/core";
import { createClient } from "@sagascope/core/client/postgres";
import { startWorker } from "@sagascope/core/worker";
import { defineProject, NonRetryableError, RetryPolicy, sagaBuilder } from "sagascope";
import { NoResultError } from "sagascope/client";
import { silentLogger } from "sagascope/core";
import { createMemoryEngine } from "sagascope/testing";
import { z } from "zod";

/** The idempotency keys that the bank has seen, by card. */
const keys = new Map<string, Set<string>>();
let isHealthy = false;

const input = z.object({ card: z.string().min(1), currency: z.string().default("EUR") });
const defaults = { retry: new RetryPolicy({ maxAttempts: 2, baseMs: 10 }), timeoutMs: 60_000 };

const sale = sagaBuilder("sale", { input, defaults }).step("charge", {
  async invoke({ context, idempotencyKey }) {
    const { card, currency } = context.input;
    keys.set(card, (keys.get(card) ?? new Set<string>()).add(idempotencyKey));
    if (!isHealthy && card.startsWith("lost"))
      throw Object.assign(new Error("socket hang up"), { code: "ECONNRESET" });
    return { currency };
  },
  async compensate() {
    if (!isHealthy) throw new NonRetryableError("refunds are closed");
  },
});

const payment = sale.branch("payment").machine();
const giftCard = sale
  .branch("giftCard")
  .step("issue", { invoke: async ({ context }) => `card in ${context.results.charge.currency}` })
  .machine();

const order = sagaBuilder<{ card: string }>("order")
  .step("pay", { invoke: payment, input: ({ context }) => ({ card: context.input.card }) })
  .step("ship", {
    async invoke() {
      if (!isHealthy) throw new NonRetryableError("no such address");
    },
  })
  .machine();

const project = defineProject({ name: "shop", machines: [order, payment, giftCard] });
const engine = createMemoryEngine(project);
const forReal = { dryRun: false, reason: "checked with the bank" };

await assert.rejects(engine.client.start(giftCard, "invalid", { card: "" }), /input\.card/);

/** Fails to compile if an answer is added, as an application's exhaustive switch would. */
const KEYS_AFTER_RESTART: Record<Answer, number> = { "no-effect": 2, kept: 1, undone: 2 };
for (const answer of ["no-effect", "kept", "undone"] as const) {
  const subject = `lost-${answer}`;
  isHealthy = false;
  await engine.client.start(giftCard, subject, { card: subject });
  await assert.rejects(engine.client.result(giftCard, subject), NoResultError);
  const [letter] = await engine.openLetters();
  assert.equal(letter?.reason, "unknown_outcome");
  engine.request({ kind: "resolve", letterId: letter?.id ?? "", answer, ...forReal });
  await engine.advance(0);
  assert.equal((await engine.client.get(giftCard, subject))?.ledger?.[0]?.answer, answer);

  isHealthy = true;
  engine.request({ machineId: "giftCard", subject, action: { kind: "restart" }, ...forReal });
  await engine.advance(0);
  assert.equal((await engine.client.result(giftCard, subject)).issue, "card in EUR");
  assert.equal(keys.get(subject)?.size, KEYS_AFTER_RESTART[answer]);
}

isHealthy = false;
await engine.client.start(order, "family", { card: "visa" });
await engine.advance(120_000);
assert.equal((await engine.openLetters()).length, 1);
isHealthy = true;
engine.request({ machineId: "order", subject: "family", action: { kind: "resume" }, ...forReal });
await engine.advance(1_000);
const [pay] = (await engine.client.get(order, "family"))?.ledger ?? [];
assert.equal(pay?.state, "undone");
assert.equal(pay?.child?.ledger?.[0]?.state, "undone");
assert.deepEqual(await engine.openLetters(), []);

const databaseUrl = process.env.DATABASE_URL ?? "";
const worker = await startWorker(project, { databaseUrl, logger: silentLogger });
const client = createClient({ databaseUrl });
await client.start(giftCard, "gift", { card: "amex", currency: "USD" });
assert.equal((await client.result(giftCard, "gift")).issue, "card in USD");
await worker.stop();
await client.close();
console.log("done");
