import { expect, it } from "vitest";
import { readTopology, topologySchema } from "./rabbitmq-topology.ts";
import { sample } from "./testing/configure.ts";

/** Each binding is "source key destination". A destination that ends in ! is an exchange. */
function survey(
  exchanges: Record<string, string | object>,
  queues: Record<string, object>,
  ...bindings: string[]
) {
  return readTopology(
    topologySchema.parse({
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
    }),
  );
}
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

it("copies a queue's own dead letters, also from the main exchange or by policy, and lists shared ones", () => {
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
  ]);
  expect(found.unobserved).toMatchObject([
    { name: "failures", reason: expect.stringContaining("share") },
  ]);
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
  expect(found.addresses).toEqual([
    { name: "Shop:Placed", routingKeys: [""], getsForwarded: false },
    { name: "pay", routingKeys: [""], getsForwarded: true },
  ]);
  const placed = sample("Shop:Placed", {}, { properties: { routingKey: "" } });
  expect(found.consumers.map(({ name, receives }) => [name, receives(placed)])).toEqual([
    ["pay", true],
  ]);
  expect(found.deadLetterQueues).toMatchObject([{ name: "pay", copy: { exchange: "pay_error" } }]);
});
