// A program written against release 0.2.0 (commit 0418c3e9). It must keep compiling and running unchanged.
// DATABASE_URL=<an empty database> node --import sagascope/register 0.2.0.ts
import assert from "node:assert/strict";
import pg from "pg";
import {
  defineProject,
  durableCall,
  fromXState,
  NonRetryableError,
  NoResultError,
  RetryPolicy,
  type SagaCall,
  sagaBuilder,
} from "sagascope";
import { type Broker, memoryBroker, toBroker } from "sagascope/brokers";
import { csvText } from "sagascope/core";
import { parseExact } from "sagascope/core/json-text";
import { createMessage, createOutboxRelay, ORDERED_RETRY_RELAY } from "sagascope/outbox";
import {
  defineOutboxTable,
  fromPgPool,
  outboxTableSql,
  postgresOutbox,
  publishMessages,
} from "sagascope/postgres";
import { assertReplayConsistent, createMemoryEngine } from "sagascope/testing";
import { fromPromise, setup } from "xstate";

type Trip = { city: string; amount: number };
type Decision = { type: "APPROVE"; by: string } | { type: "REJECT" };

const cancelled: string[] = [];
const findRoom = async ({ context }: SagaCall<Trip, object>) => ({
  room: context.input.city.length,
});
const trip = sagaBuilder<Trip, Decision>("trip", { version: "1" })
  .waitFor("approval", { event: "APPROVE", rejectEvent: "REJECT", timeoutMs: 86_400_000 })
  .parallel("book", {
    flight: {
      invoke: async ({ context }) => ({ to: context.input.city }),
      compensate: async ({ context }) => void cancelled.push(context.input.city),
    },
    hotel: { invoke: findRoom, timeoutMs: 10_000, retry: new RetryPolicy({ maxAttempts: 3 }) },
  })
  .step("charge", {
    async invoke({ context }) {
      if (context.input.amount > 1000) throw new NonRetryableError("card declined");
      return { room: context.results.hotel.room, approvedBy: context.results.approval.by };
    },
    timeoutMs: 10_000,
    // The step's own result is typed as present.
    compensate: async ({ context }) => void cancelled.push(context.results.charge.approvedBy),
  })
  .machine();

const charged: string[] = [];
const booking = setup({
  types: {} as {
    input: { nights: number };
    context: { nights: number };
    events: { type: "PAY" };
    output: { total: number };
  },
  actors: {
    charge: fromPromise(async ({ self }) => void charged.push(durableCall(self)?.subject ?? "")),
  },
}).createMachine({
  id: "booking",
  context: ({ input }) => input,
  initial: "waiting",
  states: {
    waiting: { on: { PAY: "charging" } },
    charging: { invoke: { src: "charge", onDone: "ended" } },
    ended: { type: "final" },
  },
  output: ({ context }) => ({ total: context.nights * 90 }),
});

const broker: Broker = memoryBroker();
const engine = createMemoryEngine(
  defineProject({
    name: "travel",
    machines: [{ ...trip, services: { charge: { concurrency: 5 } } }, fromXState(booking)],
    relays: [{ name: "out", topic: "events", publish: toBroker(broker) }],
  }),
);
const { client } = engine;

await client.start(trip, "cheap", { city: "Oslo", amount: 100 });
await client.send(trip, "cheap", { type: "APPROVE", by: "ann" });
const { charge }: { charge: { room: number; approvedBy: string } } = await client.result(
  trip,
  "cheap",
);
assert.deepEqual(charge, { room: 4, approvedBy: "ann" });
await assertReplayConsistent(engine, "trip", "cheap");

await client.start(trip, "expensive", { city: "Rome", amount: 5000 });
await client.send(trip, "expensive", { type: "APPROVE", by: "bob" });
await assert.rejects(
  client.result(trip, "expensive"),
  (error) => error instanceof NoResultError && error.reason === "failed",
);
assert.deepEqual(cancelled, ["Rome"]);

await client.start(booking, "b-1", { nights: 2 });
await client.send(booking, "b-1", { type: "PAY" });
assert.equal((await client.result(booking, "b-1")).total, 180);
assert.deepEqual(charged, ["b-1"]);
await broker.close();

// Names that were only meant for the console.
assert.equal(csvText("a,b"), '"a,b"');
assert.deepEqual(parseExact("[9007199254740993]"), ["9007199254740993"]);

// An outbox in the application's own table.
const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL });
const sql = fromPgPool(pool);
const outbox = defineOutboxTable({ table: "public.mail_outbox" });
await pool.query(outboxTableSql(outbox));
await publishMessages(sql, outbox, [createMessage({ topic: "mail", body: "hello" })]);
const topics: string[] = [];
await createOutboxRelay({
  ...ORDERED_RETRY_RELAY,
  storage: postgresOutbox(sql, outbox),
  publish: async ({ topic }) => void topics.push(topic),
}).runOnce();
assert.deepEqual(topics, ["mail"]);
await pool.end();
console.log("done");
