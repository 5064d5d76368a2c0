// A program written against release 0.6.0 (commit b3ebb069). It must keep compiling and running unchanged.
// DATABASE_URL=<an empty database> node --import sagascope/register 0.6.0.ts
import assert from "node:assert/strict";
import { createClient, InvalidInputError, shareOf } from "@sagascope/core/client/postgres";
import {
  defineProject,
  type LookupResult,
  RetryPolicy,
  recommendedOptions,
  sagaBuilder,
} from "sagascope";
import { silentLogger } from "sagascope/core";
import { createMemoryEngine } from "sagascope/testing";
import {
  createOperator,
  migrate,
  type RepairAction,
  type RepairOutcome,
  startWorker,
} from "sagascope/worker";
import { z } from "zod";

const HOUR_MS = 3_600_000;
const reset = () => Object.assign(new Error("socket hang up"), { code: "ECONNRESET" });

/** The bank has forgotten every key: it applies each request. It loses the responses to all charges. */
const books: { kind: "charge" | "refund"; subject: string; uuid: string | undefined }[] = [];
const booksOf = (subject: string) =>
  books.filter((entry) => entry.subject === subject).map(({ kind }) => kind);
let isDown = false;

const input = z.object({ cents: z.int().positive() });
const retry = new RetryPolicy({ maxAttempts: 1 });

const checkout = sagaBuilder("checkout", {
  ...recommendedOptions,
  input,
  defaults: { retry, compensateRetry: retry },
})
  .step("charge", {
    keyLifetimeMs: HOUR_MS,
    async invoke({ subject, idempotencyUuid }): Promise<{ id: number }> {
      books.push({ kind: "charge", subject, uuid: idempotencyUuid });
      throw reset();
    },
    async lookup({ idempotencyUuid }): Promise<LookupResult<{ id: number }>> {
      if (isDown) throw reset();
      const id = books.findIndex(({ uuid }) => uuid === idempotencyUuid);
      return id < 0 ? { found: "nothing" } : { found: "applied", result: { id } };
    },
    async compensate({ subject, idempotencyUuid, stepIdempotencyUuid }) {
      assert.ok(books.some(({ uuid }) => uuid === stepIdempotencyUuid));
      books.push({ kind: "refund", subject, uuid: idempotencyUuid });
    },
  })
  .machine();

const transfer = sagaBuilder("transfer")
  .step("send", {
    keyLifetimeMs: HOUR_MS,
    pauseOn: "retryable-error",
    retry,
    async invoke({ subject, firstSentAt }) {
      if (isDown) throw reset();
      books.push({ kind: "charge", subject, uuid: undefined });
      return { hasFirstSentAt: firstSentAt !== undefined };
    },
  })
  .machine();

const project = defineProject({ name: "shop", machines: [checkout, transfer] });
const engine = createMemoryEngine(project);

await assert.rejects(engine.client.start(checkout, "invalid", { cents: 0 }), InvalidInputError);
await engine.client.start(checkout, "found", { cents: 1_200 });
assert.deepEqual(await engine.client.result(checkout, "found"), { charge: { id: 0 } });
assert.equal((await engine.client.get(checkout, "found"))?.ledger?.[0]?.source, "lookup");
assert.deepEqual(booksOf("found"), ["charge"]);

isDown = true;
await engine.client.start(transfer, "expired", {});
await engine.advance(2 * HOUR_MS);
isDown = false;
const resume = { machineId: "transfer", subject: "expired", dryRun: false, reason: "checked" };
engine.request({ ...resume, action: { kind: "resume" } });
await engine.advance(0);
assert.deepEqual(booksOf("expired"), []);
engine.request({ ...resume, action: { kind: "resume", answer: "no-effect" } });
await engine.advance(0);
assert.deepEqual(await engine.client.result(transfer, "expired"), {
  send: { hasFirstSentAt: true },
});
assert.deepEqual(booksOf("expired"), ["charge"]);

assert.deepEqual(
  ["order-1", "order-2", "order-3", "order-4"].map((subject) => shareOf(subject, 4)),
  [3, 4, 4, 3],
);

const databaseUrl = process.env.DATABASE_URL ?? "";
await migrate({ databaseUrl });
const worker = await startWorker(project, { databaseUrl, logger: silentLogger, migrate: false });
const client = createClient({ databaseUrl });
const operator = createOperator({ databaseUrl });

async function repair(subject: string, kind: RepairAction["kind"]): Promise<RepairOutcome> {
  const diagnosis = await operator.diagnose(subject);
  const action = diagnosis?.causes[0]?.actions.find((offered) => offered.kind === kind);
  assert.ok(action, `${kind} is offered`);
  assert.equal((await operator.dryRun(action)).status, "allowed");
  return operator.apply(action, { actor: "ada", reason: "the bank is back", timeoutMs: 120_000 });
}

isDown = true;
await client.start(checkout, "lost", { cents: 500 });
await assert.rejects(client.result(checkout, "lost", { timeoutMs: 120_000 }), { reason: "failed" });
isDown = false;
assert.equal((await repair("lost", "lookup")).status, "succeeded");
assert.deepEqual(booksOf("lost"), ["charge"]);
assert.equal((await repair("lost", "replay")).status, "succeeded");
assert.deepEqual(booksOf("lost"), ["charge", "refund"]);

await worker.stop();
await Promise.all([operator.close(), client.close()]);
console.log("done");
