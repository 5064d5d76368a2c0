// A program written against release 0.9.0. It must keep compiling and running, with only the changelog's upgrade steps.
// DATABASE_URL=<an empty database> node --import sagascope/register 0.9.0.ts
import assert from "node:assert/strict";
import { createClient, defineProject, defineSaga, NonRetryableError } from "sagascope";
import { silentLogger } from "sagascope/core";
import { createMemoryEngine } from "sagascope/testing";
import { createOperator, migrate, startWorker } from "sagascope/worker";

const MINUTE_MS = 60_000;
const WAIT = { timeoutMs: 120_000 };

const books: string[] = [];
const book = (entry: string): void => void books.push(entry);
let shipAttempts = 0;

const order = defineSaga<{ card: string }, { type: "NEW_CARD"; card: string }>("order", {
  defaults: { timeoutMs: 10_000, pauseOn: "retryable-error" },
  publishResults: ["charge"],
})
  .step("coupon", {
    invoke: (): Promise<number> => Promise.reject(new NonRetryableError("expired")),
    compensate: async ({ subject }) => book(`${subject} restore`),
    continueOn: "refusal",
  })
  .step("charge", {
    async invoke({ subject, context, round, received }) {
      const card = received?.card ?? context.input.card;
      if (card === "empty") throw new NonRetryableError("declined");
      book(`${subject} charge ${card}`);
      return { round };
    },
    compensate: async ({ subject }) => book(`${subject} refund`),
    rounds: 3,
    between: {
      notify: async ({ subject }) => book(`${subject} notify`),
      event: "NEW_CARD",
      timeoutMs: 60 * MINUTE_MS,
    },
  })
  .step("ship", {
    async invoke({ subject }) {
      if (subject !== "outage") return book(`${subject} ship`);
      shipAttempts += 1;
      throw Object.assign(new Error("connect ECONNREFUSED"), {
        code: "ECONNREFUSED",
        outcomeUnknown: false,
      });
    },
  })
  .step("email", {
    invoke: () => Promise.reject(new NonRetryableError("bounced")),
    continueOn: "any-error",
  })
  .onFailure(async ({ subject }) => book(`${subject} apologise`))
  .machine();

const watch = (id: string) => ({
  chart: {
    id,
    initial: "open",
    states: {
      open: { after: { [MINUTE_MS]: "late" }, on: { CLOSE: "closed" } },
      late: { tags: ["sagascope.overdue"], on: { CLOSE: "closed" } },
      closed: { type: "final" },
    },
  },
  afterEnd: "ignore" as const,
});

const project = defineProject({
  name: "shop",
  machines: [order, watch("parcel"), watch("ticket")],
});
const engine = createMemoryEngine(project);

// A refused coupon is passed over, and a declined card starts another round.
await engine.client.start(order, "rounds", { card: "empty" });
await engine.advance(1_000);
assert.equal((await engine.client.get(order, "rounds"))?.step, "charge");
const declined = await engine.client.step(order, "rounds", "charge");
assert.equal(declined.status === "failed" && declined.roundsLeft, 2);
await engine.client.send(order, "rounds", { type: "NEW_CARD", card: "spare" });
await engine.advance(1_000);
assert.deepEqual((await engine.client.result(order, "rounds")).charge, { round: 2 });
const failures = (await engine.client.get(order, "rounds"))?.context.failures;
assert.equal(failures?.coupon?.message, "expired");
assert.deepEqual(books.splice(0), ["rounds notify", "rounds charge spare", "rounds ship"]);

// An outage pauses the saga after ten minutes. A cancellation does not send the paused step again.
await engine.client.start(order, "outage", { card: "full" });
await engine.advance(9 * MINUTE_MS);
assert.deepEqual(await engine.openLetters(), []);
await engine.advance(2 * MINUTE_MS);
assert.equal((await engine.client.get(order, "outage"))?.shownStatus, "paused");
const attemptsBefore = shipAttempts;
await engine.client.cancel(order, "outage");
await engine.advance(1_000);
assert.equal((await engine.client.get(order, "outage"))?.shownStatus, "cancelled");
assert.equal(shipAttempts, attemptsBefore);
assert.deepEqual(books.splice(0), ["outage charge full", "outage refund", "outage apologise"]);

// A tagged state is overdue, and an event after the end is dropped.
await engine.client.start("parcel", "p-1");
await engine.advance(2 * MINUTE_MS);
assert.equal((await engine.client.get("parcel", "p-1"))?.shownStatus, "overdue");
await engine.client.send("parcel", "p-1", { type: "CLOSE" });
await engine.client.send("parcel", "p-1", { type: "CLOSE" });
await engine.advance(1_000);
assert.deepEqual(await engine.openLetters(), []);

// Unrelated instances with the same number are diagnosed separately.
const databaseUrl = process.env.DATABASE_URL ?? "";
await migrate({ databaseUrl, require: "0.9.0" });
const worker = await startWorker(project, { databaseUrl, logger: silentLogger });
const client = createClient({ databaseUrl });
const operator = createOperator({ databaseUrl });
await client.start(order, "42", { card: "empty" });
await client.step(order, "42", "charge", WAIT);
await client.start("ticket", "42");
await client.send("ticket", "42", { type: "CLOSE" });
await client.result("ticket", "42", WAIT);
const choices = (await operator.diagnose("42"))?.choices;
assert.deepEqual(choices?.map(({ machineId }) => machineId).sort(), ["order", "ticket"]);
assert.equal((await operator.diagnose("42", { machineId: "ticket" }))?.status, "finished");
await Promise.all([worker.stop(), client.close(), operator.close()]);

console.log("done");
