// A program written against release 0.8.0 (commit 8bb8be8f). It must keep compiling and running unchanged.
// DATABASE_URL=<an empty database> node --import sagascope/register 0.8.0.ts
import assert from "node:assert/strict";
import pg from "pg";
import {
  createClient,
  defineProject,
  type LookupResult,
  PendingError,
  recommendedOptions,
  sagaBuilder,
} from "sagascope";
import {
  DROP_ON_FAILURE_QUEUE,
  KEEP_EXISTING_TIMERS,
  ORDERED_RETRY_RELAY,
  RETRY_THEN_DROP_QUEUE,
  STOP_ON_FAILURE_RELAY,
  silentLogger,
} from "sagascope/core";
import { createMessage, createOutboxRelay, MessageRejectedError } from "sagascope/outbox";
import {
  type DatabasePassword,
  defineOutboxTable,
  fromPgPool,
  listDeadLetters,
  outboxTableSql,
  postgresOutbox,
  publishMessages,
  requeueDeadLetters,
  resolveDeadLetters,
} from "sagascope/postgres";
import { createMemoryEngine } from "sagascope/testing";
import { createOperator, migrate, startWorker } from "sagascope/worker";

const DAY_MS = 86_400_000;
const WAIT = { timeoutMs: 120_000 };

const debits: string[] = [];
const applied = new Set<string>();

const checkout = sagaBuilder("checkout", recommendedOptions)
  .step("debit", {
    pendingMs: DAY_MS,
    async invoke({ subject }): Promise<string> {
      debits.push(subject);
      throw new PendingError();
    },
    async lookup({ subject }): Promise<LookupResult<string>> {
      return applied.has(subject) ? { found: "applied", result: "receipt" } : { found: "pending" };
    },
    compensate: async () => undefined,
  })
  .machine();

// A chart that names no code needs no `logic`.
const ticket = {
  chart: {
    id: "ticket",
    initial: "open",
    states: { open: { on: { CLOSE: "closed" } }, closed: { type: "final" } },
  },
};

const project = defineProject({ name: "shop", machines: [checkout, ticket] });

// A key is followed after its deadline, until its provider decides.
const engine = createMemoryEngine(project);
const debitOf = async (subject: string) =>
  (await engine.client.get(checkout, subject))?.ledger?.[0];
await engine.client.start(checkout, "overdue", {});
await engine.advance(2 * DAY_MS);
assert.ok((await debitOf("overdue"))?.followed);
applied.add("overdue");
await engine.advance(DAY_MS);
assert.equal((await debitOf("overdue"))?.followed, undefined);
assert.deepEqual(debits, ["overdue"]);

// The password is given apart from the URL.
const connectionString = process.env.DATABASE_URL ?? "";
const address = new URL(connectionString);
const secret = decodeURIComponent(address.password);
const password: DatabasePassword = async () => secret;
address.password = "";
const databaseUrl = address.href;

await migrate({ databaseUrl, password, require: "0.8.0" });
const worker = await startWorker(project, { databaseUrl, password, logger: silentLogger });
const client = createClient({ databaseUrl, password });
const operator = createOperator({ databaseUrl, password });
await client.start("ticket", "t-1");
await client.send("ticket", "t-1", { type: "CLOSE" });
await client.result("ticket", "t-1", WAIT);
assert.equal((await operator.diagnose("t-1"))?.status, "finished");
await Promise.all([worker.stop(), client.close(), operator.close()]);

// An outbox message keeps its id through a replay.
const pool = new pg.Pool({ connectionString });
const sql = fromPgPool(pool);
const outbox = defineOutboxTable({ table: "public.mail_outbox" });
await pool.query(outboxTableSql(outbox));
await publishMessages(
  sql,
  outbox,
  ["welcome", "spam"].map((id) => createMessage({ id, topic: "mail", body: "hello" })),
);
const storage = postgresOutbox(sql, outbox);
await createOutboxRelay({
  ...ORDERED_RETRY_RELAY,
  storage,
  publish: () => Promise.reject(new MessageRejectedError("no such mailbox")),
}).runOnce();
const deadLetters = await listDeadLetters(sql, outbox, { limit: 10 });
assert.deepEqual(deadLetters.map(({ messageId }) => messageId).sort(), ["spam", "welcome"]);
assert.equal(await resolveDeadLetters(sql, outbox, ["spam"], { by: "messageId" }), 1);
assert.equal(await requeueDeadLetters(sql, outbox, ["welcome"], { by: "messageId" }), 1);
const received: string[] = [];
await createOutboxRelay({
  ...STOP_ON_FAILURE_RELAY,
  storage,
  publish: async ({ id }) => void received.push(id),
}).runOnce();
assert.deepEqual(received, ["welcome"]);
await pool.end();

assert.deepEqual(
  [DROP_ON_FAILURE_QUEUE.onPoison, RETRY_THEN_DROP_QUEUE.onPoison, KEEP_EXISTING_TIMERS.whereSet],
  ["drop", "drop", "keep"],
);
console.log("done");
