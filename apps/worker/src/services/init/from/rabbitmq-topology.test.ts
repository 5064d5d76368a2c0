import type { Sample } from "@sagascope/core/internal";
import { expect, it } from "vitest";
import { topologySchema } from "./rabbitmq-listing.ts";
import { readTopology } from "./rabbitmq-topology.ts";
import { sample } from "./testing/configure.ts";
import { withoutRetries } from "./without-retries.ts";

/** Each binding is "source key destination". A destination that ends in ! is an exchange. */
function listing(
  exchanges: Record<string, string | object>,
  queues: Record<string, object>,
  ...bindings: string[]
) {
  return {
    exchanges: Object.entries(exchanges).map(([name, type]) => ({
      name,
      ...(typeof type === "string" ? { type } : type),
    })),
    queues: Object.entries(queues).map(([name, more]) => ({ name, consumers: 1, ...more })),
    bindings: bindings.map((line) => {
      const [source, routing_key, to = ""] = line.split(" ");
      const destination_type = to.endsWith("!") ? "exchange" : "queue";
      return { source, routing_key, destination: to.replace("!", ""), destination_type };
    }),
  };
}
const survey = (...parts: Parameters<typeof listing>) =>
  readTopology(topologySchema.parse(listing(...parts)));
const failsTo = (exchange: string, key?: string) => ({
  arguments: { "x-dead-letter-exchange": exchange, "x-dead-letter-routing-key": key },
});
const keysOf = ({ addresses }: ReturnType<typeof survey>) =>
  Object.fromEntries(addresses.map(({ name, routingKeys }) => [name, routingKeys]));

it("copies the keys of services' queues, and of no temporary or own queue", () => {
  const found = survey(
    { shop: "topic", unused: "direct" },
    { pay: {}, mail: {}, "amq.gen-1": {}, "sagascope.shop.bus": {} },
    ...[
      "shop order.* pay",
      "shop order.* mail",
      "shop paid mail",
      "shop # amq.gen-1",
      "shop # sagascope.shop.bus",
    ],
  );
  expect(keysOf(found)).toEqual({ shop: ["order.*", "paid"] });
  expect(found.unobserved).toMatchObject([{ kind: "exchange", name: "unused" }]);
});

it("copies the binding of Spring's anonymous queue, but names no receiver after it", () => {
  const found = survey(
    { orders: "topic" },
    { "orders.anonymous.x1": {} },
    "orders # orders.anonymous.x1",
  );
  expect([keysOf(found), found.consumers, found.unobserved]).toEqual([{ orders: ["#"] }, [], []]);
});

it.each([
  ["a.*", "a.b", true],
  ["a.*", "a.b.c", false],
  ["a.*", "a", false],
  ["a.#", "a", true],
  ["#.c", "a.b.c", true],
  ["a.#.c.#.e", "a.c.c.d.e", true],
  ["#", "", true],
  ["*", "", false],
])("the pattern %s matches '%s': %s", (pattern, routingKey, expected) => {
  const [consumer] = survey({ shop: "topic" }, { pay: {} }, `shop ${pattern} pay`).consumers;
  expect(consumer?.receives(sample("shop", {}, { properties: { routingKey } }))).toBe(expected);
});

it("copies a queue's own dead letters, also from the main exchange or by policy, and shared ones", () => {
  const byPolicy = { effective_policy_definition: { "dead-letter-exchange": "parked" } };
  const found = survey(
    { shop: "direct", parked: "direct", common: "fanout" },
    {
      ...{
        pay: failsTo("shop", "pay.failed"),
        stock: byPolicy,
        a: failsTo("common"),
        b: failsTo("common"),
      },
      ...{ "pay-failures": { consumers: 0 }, "stock-failures": {}, failures: {} },
    },
    ...["shop pay pay", "shop stock stock", "shop a a", "shop b b", "shop pay.failed pay-failures"],
    ...["parked stock stock-failures", "common  failures"],
  );
  expect(keysOf(found)).toEqual({ shop: ["pay", "stock", "a", "b"] });
  expect(found.deadLetterQueues).toMatchObject([
    { name: "pay", queue: "pay-failures", copy: { exchange: "shop", routingKeys: ["pay.failed"] } },
    {
      name: "stock",
      queue: "stock-failures",
      copy: { exchange: "parked", routingKeys: ["stock"] },
    },
    { name: "failures", queue: "failures", copy: { exchange: "common" } },
  ]);
  expect(found.unobserved).toEqual([]);
});

it("takes a retry loop for neither events nor dead letters", () => {
  const delay = {
    consumers: 0,
    arguments: { "x-message-ttl": 5_000, "x-dead-letter-exchange": "shop" },
  };
  const found = survey(
    { shop: "direct", retry: "direct" },
    { pay: failsTo("retry"), delay },
    "shop pay pay",
    "retry pay delay",
  );
  expect([keysOf(found), found.deadLetterQueues, found.unobserved]).toEqual([
    { shop: ["pay"] },
    [],
    [],
  ]);
});

it("does not report a retry queue behind the default exchange as unobserved", () => {
  const retry = { consumers: 0, ...failsTo("", "pay") };
  const found = survey({ shop: "topic" }, { pay: {}, "pay.retry": retry }, "shop placed pay");
  expect(found.unobserved).toEqual([]);
});

it("binds to no alternate, headers or hashing exchange, and names the default exchange's queues", () => {
  const found = survey(
    {
      shop: { type: "topic", arguments: { "alternate-exchange": "rest" } },
      rest: "fanout",
      h: "headers",
      hash: "x-consistent-hash",
    },
    { pay: {}, unrouted: {}, one: {}, two: {}, plain: {} },
    ...["shop a pay", "rest  unrouted", "h  one", "hash 1 two", " plain plain"],
  );
  expect(keysOf(found)).toEqual({ shop: ["a"] });
  expect(found.unobserved.map(({ name }) => name)).toEqual(["h", "hash", "plain"]);
});

it("follows MassTransit's exchanges to their queues", () => {
  const found = survey(
    { "Shop:Placed": "fanout", pay: "fanout", pay_error: "fanout" },
    { pay: {}, pay_error: {} },
    ...["Shop:Placed  pay!", "pay  pay", "pay_error  pay_error"],
  );
  expect(found.addresses).toMatchObject([
    { name: "Shop:Placed", routingKeys: [""], getsForwarded: false },
    { name: "pay", routingKeys: [""], getsForwarded: true },
  ]);
  const placed = sample("Shop:Placed", {}, { properties: { routingKey: "" } });
  expect(found.consumers.map(({ name, receives }) => [name, receives(placed)])).toEqual([
    ["pay", true],
  ]);
  expect(found.deadLetterQueues).toMatchObject([{ name: "pay", copy: { exchange: "pay_error" } }]);
});

it("expects MassTransit's error queue before the first fault, and leaves its request client's exchange alone", () => {
  const bus = `web1_Shop_bus_${"y".repeat(26)}`;
  const temporary = { type: "fanout", durable: false, auto_delete: true };
  const found = survey(
    { "Shop:Placed": "fanout", pay: "fanout", [bus]: temporary, replies: temporary },
    { pay: {}, [bus]: {}, replies: { arguments: { "x-expires": 60_000 } } },
    ...["Shop:Placed  pay!", "pay  pay", `${bus}  ${bus}`, "replies  replies"],
  );
  expect(Object.keys(keysOf(found))).toEqual(["Shop:Placed", "pay"]);
  expect(found.consumers.map(({ name }) => name)).toEqual(["pay"]);
  expect(found.unobserved).toMatchObject([{ name: "replies" }]);
  expect(found.deadLetterQueues).toMatchObject([
    { name: "pay", queue: "pay_error", optional: true, copy: { exchange: "pay_error" } },
  ]);
});

it("observes Dapr's auto-delete exchange only while a queue keeps it alive", () => {
  const dapr = { type: "fanout", auto_delete: true };
  const found = survey(
    { placed: dapr, "Shop:Shipped": dapr },
    { "pay-placed": { auto_delete: true } },
    "placed  pay-placed",
  );
  expect([keysOf(found), found.consumers]).toMatchObject([
    { placed: [""] },
    [{ name: "pay-placed" }],
  ]);
  expect(found.unobserved).toMatchObject([{ name: "Shop:Shipped" }]);
});

it("copies NServiceBus's error queue, and observes an event without a subscriber", () => {
  const names = ["Shop:Placed", "Shop:Shipped", "System:Object", "Billing", "error", "audit", "x"];
  const found = survey(
    Object.fromEntries(names.map((name) => [name, "fanout"])),
    { Billing: {}, error: {}, audit: {} },
    ...["Shop:Placed  Billing!", "Shop:Placed  System:Object!", "Shop:Shipped  System:Object!"],
    ...["Billing  Billing", "error  error", "audit  audit", "x  System:Object!"],
  );
  expect(Object.keys(keysOf(found))).toEqual(["Shop:Placed", "Shop:Shipped", "Billing"]);
  expect(found.unobserved).toMatchObject([{ name: "x" }]);
  expect(found.deadLetterQueues.filter(({ optional }) => !optional)).toMatchObject([
    { name: "error", queue: "error", copy: { exchange: "error", routingKeys: [""] } },
  ]);
});

it("takes Spring's republished failures for dead letters, but not a service that handles errors", () => {
  const found = survey(
    { shop: "topic", errors: "direct" },
    { payments: {}, "payments.error": { consumers: 0 }, "logs.error": {}, "payment.failed": {} },
    ...["shop a payments", "errors payments payments.error"],
    ...["shop b logs.error", "shop c payment.failed"],
  );
  expect(keysOf(found)).toEqual({ shop: ["a", "b", "c"] });
  expect(found.deadLetterQueues).toMatchObject([
    { name: "payments", queue: "payments.error", copy: { exchange: "errors" } },
  ]);
});

it("reads policies itself if the queues are listed without statistics", () => {
  const bare = { consumers: undefined };
  const policy = (pattern: string, priority: number, exchange: string) => ({
    ...{ pattern, priority, "apply-to": "queues" },
    definition: { "dead-letter-exchange": exchange, "message-ttl": 1_000 },
  });
  const found = readTopology(
    topologySchema.parse({
      ...listing(
        { shop: "topic", parked: "fanout" },
        { payments: bare, "payments.failed": bare },
        ...["shop a payments", "parked  payments.failed"],
      ),
      policies: [
        policy("ments$", 0, "other"),
        policy("^payments$", 1, "parked"),
        policy("(?P<", 2, ""),
      ],
    }),
  );
  expect([keysOf(found), found.consumers, found.deadLetterQueues]).toMatchObject([
    { shop: ["a"] },
    [{ name: "payments" }],
    [{ name: "payments", queue: "payments.failed" }],
  ]);
  expect(found.addresses).toHaveLength(1);
});

it("observes what only temporary queues read, unless an alternate exchange would lose messages", () => {
  const found = survey(
    {
      mail: "fanout",
      shop: "topic",
      tapped: "topic",
      kept: { type: "topic", arguments: { "alternate-exchange": "rest" } },
    },
    { "amq.gen-1": {} },
    ...["mail  amq.gen-1", "shop order.sent amq.gen-1", "tapped # amq.gen-1", "kept a amq.gen-1"],
  );
  expect([keysOf(found), found.consumers]).toEqual([{ mail: [""], shop: ["order.sent"] }, []]);
  expect(found.unobserved.map(({ name }) => name)).toEqual(["tapped", "kept"]);
});

it("finds the receivers behind a consistent-hash exchange", () => {
  const found = survey(
    { shop: "topic", hash: "x-consistent-hash" },
    { "pay-0": {}, "pay-1": {} },
    ...["shop order.* hash!", "hash 1 pay-0", "hash 1 pay-1"],
  );
  const received = (routingKey: string) =>
    found.consumers.map(({ receives }) =>
      receives(sample("shop", {}, { properties: { routingKey } })),
    );
  expect([received("order.placed"), received("other")]).toEqual([
    [true, true],
    [false, false],
  ]);
});

it("leaves out the exchanges, and their queues' dead letters, that --topics does not select", () => {
  const all = listing(
    { shop: "topic", hr: "topic", dlx: "direct" },
    { pay: failsTo("dlx"), hire: failsTo("dlx"), "pay.dlq": {}, "hire.dlq": {}, plain: {} },
    ...["shop a pay", "hr b hire", "dlx pay pay.dlq", "dlx hire hire.dlq"],
  );
  const found = readTopology(topologySchema.parse(all), ["shop*"]);
  expect([keysOf(found), found.unobserved]).toEqual([{ shop: ["a"] }, []]);
  expect(found.deadLetterQueues).toMatchObject([{ name: "pay" }]);
});

const sent = (exchange: string, routingKey: string, body: object, hasFailed = false): Sample => ({
  ...sample(exchange, body, {
    properties: { routingKey },
    headers: hasFailed ? { "x-exception-message": "no" } : {},
  }),
  ...(hasFailed && { failure: {} }),
});
const sampled = (samples: readonly Sample[], ...parts: Parameters<typeof listing>) =>
  withoutRetries({
    ...readTopology(topologySchema.parse(listing(...parts)), undefined, samples),
    samples,
  });
const IDLE = { consumers: 0 };
const delayTo = (exchange: string, ttl?: number) => ({
  ...IDLE,
  arguments: { "x-message-ttl": ttl, "x-dead-letter-exchange": exchange },
});

const RETRY_QUEUES = [
  ["stock-later", delayTo("shop", 5_000)],
  ["stock-retry-queue", delayTo("shop")],
  ["stockWaitQueue", delayTo("")],
] as const;
const ERROR_QUEUES = [
  "stock-error-queue",
  "stockErrorQueue",
  "stock.errors.v2",
  "parking-lot",
  "failed",
];

it.each(
  RETRY_QUEUES.flatMap((retry) =>
    ERROR_QUEUES.flatMap((errors) =>
      ["shop", "recovery"].map((exchange) => [retry[0], errors, exchange, retry[1]] as const),
    ),
  ),
)(
  "takes %s for retries and %s for dead letters, behind the exchange %s",
  (retry, errors, exchange, settings) => {
    const placed = sent("shop", "placed", { orderId: 1 });
    for (const retries of [[], [sent(exchange, "later", { orderId: 1 })]]) {
      const found = sampled(
        [placed, ...retries],
        { shop: "topic", recovery: "direct" },
        { "stock-queue": IDLE, [retry]: settings, [errors]: IDLE },
        ...[
          "shop placed stock-queue",
          `${exchange} later ${retry}`,
          `${exchange} broken ${errors}`,
        ],
      );
      expect([keysOf(found), found.samples]).toEqual([{ shop: ["placed"] }, [placed]]);
      expect(found.consumers.map(({ name }) => name)).toEqual(["stock-queue"]);
      expect(found.deadLetterQueues).toMatchObject([
        { queue: errors, copy: { exchange, routingKeys: ["broken"] } },
      ]);
    }
  },
);

it("lets the broker's facts overrule a queue's name", () => {
  const found = sampled(
    [sent("shop", "placed", { orderId: 1 }), sent("shop", "kept", { orderId: 1 }, true)],
    { shop: "topic" },
    {
      stock: {},
      "error-mailer": {},
      "error-log": IDLE,
      terror: IDLE,
      "payment.failed": IDLE,
      kept: IDLE,
    },
    ...["shop placed stock", "shop a error-mailer", "shop placed error-log", "shop b terror"],
    ...["shop c payment.failed", "shop kept kept"],
  );
  expect(keysOf(found)).toEqual({ shop: ["placed", "a", "b", "c"] });
  expect(found.deadLetterQueues.map(({ queue }) => queue)).toEqual(["kept"]);
});

it("observes a timer that gets new messages, and a stopped service whose messages expire", () => {
  const found = sampled(
    [sent("shop", "created", { orderId: 1 })],
    { shop: "topic", dlx: "fanout" },
    { timer: delayTo("shop", 60_000), pay: delayTo("dlx", 60_000), "pay.dlq": IDLE },
    ...["shop created timer", "shop due pay", "dlx  pay.dlq"],
  );
  expect([keysOf(found), found.consumers]).toMatchObject([
    { shop: ["created", "due"] },
    [{ name: "pay" }],
  ]);
});

it("leaves out a delayed-message exchange only if it is for retries", () => {
  const delayed = { type: "x-delayed-message", arguments: { "x-delayed-type": "fanout" } };
  const found = sampled(
    [],
    { shop: delayed, pay: "fanout", pay_delay: delayed, "pay.retry": delayed },
    { pay: {} },
    ...["shop  pay!", "pay  pay", "pay_delay  pay!", "pay.retry  pay"],
  );
  expect(Object.keys(keysOf(found))).toEqual(["shop", "pay"]);
  expect(found.unobserved.map(({ name }) => name)).toEqual(["pay_delay", "pay.retry"]);
});
