// A program written against release 0.3.0 (commit f298e646). It must keep compiling and running unchanged.
// DATABASE_URL=<an empty database> node --import sagascope/register 0.3.0.ts
import assert from "node:assert/strict";
import {
  defineProject,
  engineNow,
  NonRetryableError,
  RetryAfterError,
  RetryPolicy,
  sagaBuilder,
  saveProgress,
} from "sagascope";
import { type CancelOptions, NoResultError, type StartResult } from "sagascope/client";
import { createClient } from "sagascope/client/postgres";
import { silentLogger } from "sagascope/core";
import { createMemoryEngine } from "sagascope/testing";
import { runOnce, startWorker, type Worker } from "sagascope/worker";

const recalled: string[] = [];
const keys: string[] = [];
const payroll = sagaBuilder<{ payees: string[]; holdMs: number }>("payroll", {
  pauseOn: "programming-error",
})
  .forEach("pay", {
    items: ({ context }) => context.input.payees,
    concurrency: 1,
    async invoke({ item }) {
      if (item === "closed") throw new NonRetryableError("the account is closed");
      if (item === "lost") throw Object.assign(new Error("no response"), { outcomeUnknown: true });
      return { id: `to-${item}` };
    },
    compensate: async ({ result }) => void recalled.push(result.id),
  })
  .sleep("hold", {
    when: ({ context }) => context.input.holdMs > 0,
    until: ({ context }) => new Date(Number(engineNow()) + context.input.holdMs),
  })
  .step("report", {
    async invoke(call) {
      keys.push(call.idempotencyKey);
      if (call.progress !== undefined) return { pages: Number(call.progress) };
      await saveProgress(call, 3);
      throw new RetryAfterError("busy", { retryAfterMs: 10 });
    },
    retry: new RetryPolicy({ maxAttempts: 2 }),
    compensateOnFailure: true,
    compensateTimeoutMs: 5_000,
    compensate: async ({ stepIdempotencyKey }) => void recalled.push(stepIdempotencyKey ?? ""),
  })
  .machine();

const transfer = sagaBuilder<{ cents: number }>("transfer")
  .request("debit", {
    service: "bank",
    command: "bank.debit",
    data: ({ context }) => ({ cents: context.input.cents }),
    success: "bank.debited",
    failure: "bank.declined",
    timeoutMs: 1_000,
    compensate: { command: "bank.credit", success: "bank.credited" },
  })
  .machine();

const closed: string[] = [];
const closing = sagaBuilder<{ scheduledFor: string }>("closing")
  .step("close", { invoke: async ({ context }) => closed.push(context.input.scheduledFor) })
  .machine();

const project = defineProject({
  name: "finance",
  machines: [
    { ...payroll, services: { pay: { rate: { limit: 100, perMs: 1_000 } } } },
    transfer,
    closing,
  ],
  schedules: [{ name: "daily", cron: "0 3 * * *", machine: "closing", missed: "all" }],
});

const engine = createMemoryEngine(project);
await engine.client.start(payroll, "refused", { payees: ["ann", "closed"], holdMs: 0 });
await assert.rejects(engine.client.result(payroll, "refused"), NoResultError);

const options: CancelOptions = { reason: "wrong month" };
await engine.client.start(payroll, "cancelled", { payees: ["bob"], holdMs: 60_000 });
await engine.advance(1_000);
await engine.client.cancel(payroll, "cancelled", options);
await assert.rejects(engine.client.result(payroll, "cancelled"), { reason: "cancelled" });
assert.deepEqual(recalled, ["to-ann", "to-bob"]);

await engine.client.start(payroll, "lost", { payees: ["lost"], holdMs: 0 });
await engine.client.start(transfer, "unanswered", { cents: 500 });
await engine.advance(86_400_000);
const reasons = (await engine.openLetters()).map(({ reason }) => reason);
assert.deepEqual(reasons, ["unknown_outcome", "unknown_outcome"]);
assert.equal(closed.length, 1);

// The worker and the client inside an application.
const databaseUrl = process.env.DATABASE_URL ?? "";
const worker: Worker = await startWorker(project, { databaseUrl, logger: silentLogger });
const status: "ok" | "database-unavailable" | "stalled" | "stopped" = worker.status();
assert.notEqual(status, "stopped");
const client = createClient({ databaseUrl });
const started: StartResult = await client.start(payroll, "may", { payees: ["cy"], holdMs: 0 });
assert.equal(started.alreadyKnown, false);
const { pay, report } = await client.result(payroll, "may");
assert.deepEqual([pay[0]?.id, report.pages], ["to-cy", 3]);
assert.deepEqual(keys, [keys[0], keys[0]]);
await worker.stop();

await client.start(closing, "once", { scheduledFor: "now" });
await runOnce(project, { databaseUrl, logger: silentLogger });
assert.ok(closed.includes("now"));
await client.close();
console.log("done");
