// A project written for the release that produced this folder's database dump. It must keep working unchanged.
import { appendFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import {
  createBroker,
  createPullSource,
  type DeadLetterQueue,
  decodeJson,
  defineProject,
  defineSaga,
  type FailedMessage,
  NonRetryableError,
  RetryPolicy,
} from "@sagascope/core";

/** Whether the release is writing the fixture database. Otherwise every service succeeds, and the queues are empty. */
const isRelease: boolean = process.env.SHOP_RELEASE !== undefined;
const BOOKS: string = process.env.SHOP_BOOKS ?? "";

type Outcome = "refuse" | "unmarked-refusal" | "hang";

/** How the attempts end while the database is written, by order and service. The last outcome repeats. */
const OUTCOMES: Readonly<Record<string, Outcome[]>> = {
  "pausing charge": ["refuse"],
  "second charge": ["refuse", "hang"],
  "silent charge": ["refuse"],
  "answering charge": ["refuse"],
  "third charge": ["refuse", "refuse", "hang"],
  "retrying charge": ["unmarked-refusal"],
  "paused ship": ["unmarked-refusal"],
};

interface Call {
  readonly subject: string;
  readonly idempotencyKey: string;
}

/** Call a service, which appends each call that it accepts to the books. */
async function call(name: string, request: Call, ...details: string[]): Promise<string> {
  const { subject, idempotencyKey } = request;
  const outcomes = (isRelease && OUTCOMES[`${subject} ${name}`]) || [];
  const outcome = outcomes.length > 1 ? outcomes.shift() : outcomes[0];
  if (outcome === "refuse") throw new NonRetryableError("declined");
  if (outcome === "unmarked-refusal")
    throw Object.assign(new Error("payment required"), { status: 402 });
  appendFileSync(BOOKS, `${subject} ${[name, ...details].join(":")} ${idempotencyKey}\n`);
  if (outcome === "hang") return new Promise(() => {});
  return isRelease ? "before" : "after";
}

const service = (name: string) => (request: Call) => call(name, request);

/** A timeout that must outlast the fixture. */
const DECADES_MS: number = 30 * 365 * 86_400_000;

/** Pauses between its rounds. */
const invoice = defineSaga("invoice")
  .step("charge", {
    invoke: service("charge"),
    compensate: service("refund"),
    rounds: 3,
    between: { notify: service("notify"), timeoutMs: DECADES_MS },
  })
  .machine();

/** Starts its next round on a new card, or after a timeout. */
const order = defineSaga<unknown, { type: "NEW_CARD"; card: string }>("order")
  .step("charge", {
    invoke: (request) => call("charge", request, request.received?.card ?? "first"),
    compensate: service("refund"),
    rounds: 3,
    between: { event: "NEW_CARD", timeoutMs: DECADES_MS, onTimeout: "continue" },
  })
  .step("ship", {
    invoke: service("ship"),
    compensate: service("recall"),
    retry: new RetryPolicy({ maxAttempts: 1 }),
  })
  .machine();

const bodyOf = (type: string, cart: string) => Buffer.from(JSON.stringify({ type, cart }));

/** The type, cart and minute of each record. They arrive in another order than they were sent. */
const RECORDS = [
  ["cart.paid", "7", 2],
  ["cart.opened", "7", 1],
  ["cart.delivered", "8", 4],
  ["cart.opened", "8", 3],
] as const;

const records = (isRelease ? RECORDS : []).map(([type, cart, minute], offset) => ({
  body: bodyOf(type, cart),
  headers: {},
  details: () => ({
    rawHeaders: [],
    properties: { offset, timestamp: Date.UTC(2026, 0, 1, 0, minute) },
  }),
  redeliveries: 0,
  ack: async () => {},
  requeue: async () => ({ kind: "kept" as const }),
  release: async () => {},
}));

/** A broker whose records have an offset and a timestamp, as Kafka's do. */
const broker = createBroker(() => ({
  name: "log",
  capabilities: { delaysAlone: true, countsRedeliveries: true, survivesRestart: true },
  open: (_, inflow) =>
    createPullSource(inflow, {
      leaseMs: undefined,
      idleMs: 100,
      pull: async (max) => records.splice(0, max),
      close: async () => {},
    }),
  publish: async () => {},
  createTopics: async () => {},
  close: async () => {},
}));

const failed: FailedMessage = {
  id: "m-1",
  origin: "carts",
  consumer: "Warehouse",
  error: { name: "StockError", message: "out of stock" },
  message: { body: bodyOf("cart.paid", "7"), headers: {}, rawHeaders: [], properties: {} },
};

/** A dead-letter queue that several services share. */
function sharedQueue(): DeadLetterQueue {
  let backlog = isRelease ? [failed] : [];
  return {
    kind: "custom",
    name: "carts.dlq",
    importEffect: "removes messages from the queue",
    inspect: async () => ({ messages: backlog.length }),
    open: async () => ({
      read: () => sleep(100, backlog),
      ack: async () => {
        backlog = [];
      },
      close: async () => {},
    }),
    planReplay: async (message, destination) => ({
      destination,
      warnings: [],
      message,
      send: async () => appendFileSync(BOOKS, `${destination} ${Buffer.from(message.body)}\n`),
    }),
    close: async () => {},
  };
}

const cart = { typeFrom: "/type", subjectFrom: "/cart", subjectPrefix: "eu1-" };

export default defineProject({
  name: "shop",
  machines: [invoice, order].map((saga) => ({ ...saga, searchable: ["customer", "email"] })),
  intakes: [{ broker, from: "carts", topic: "bus", decode: decodeJson(cart) }],
  observers: [
    { name: "checkout", topic: "bus", types: ["cart.opened", "cart.paid"] },
    { name: "carrier", topic: "bus", types: ["cart.delivered"], finalTypes: ["cart.delivered"] },
  ],
  receivers: [{ name: "warehouse", topic: "bus", types: ["cart.paid"] }],
  deadLetterSources: [{ name: "shared", adapter: sharedQueue, ...cart }],
});
