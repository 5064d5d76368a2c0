import { describe, expect, it } from "vitest";
import { addressesOf, type ManagedQueue } from "../brokers/rabbitmq/rabbitmq-addresses.ts";
import { addListing } from "./new-addresses.ts";
import { newAddressText } from "./receiver-text.ts";

type Bound = readonly [exchange: string, key: string, queue: string | ManagedQueue];

const EXCHANGES = [
  ...["shop", "billing", "other"].map((name) => ({ name, type: "topic" })),
  ...["Shipped", "courier", "failures"].map((name) => ({ name, type: "fanout" })),
  { name: "reply", type: "fanout", auto_delete: true },
];
const AT_FIRST: readonly Bound[] = [
  [
    "shop",
    "order.placed",
    { name: "payments", arguments: { "x-dead-letter-exchange": "failures" } },
  ],
  ["shop", "audit.#", "left-out"],
  ["other", "#", "theirs"],
];

function listing(
  bound: readonly Bound[],
  routingKeys: readonly string[],
  scope?: readonly string[],
) {
  const queueOf = (queue: Bound[2]) => (typeof queue === "string" ? { name: queue } : queue);
  const bindings = bound.map(([source, routing_key, queue]) => ({
    source,
    routing_key,
    destination: queueOf(queue).name,
    destination_type: source === "Shipped" ? "exchange" : "queue",
  }));
  const topology = {
    exchanges: EXCHANGES,
    queues: bound.map(([, , queue]) => queueOf(queue)),
    bindings,
  };
  return addressesOf(
    topology,
    [{ exchange: "shop", routingKeys }],
    scope,
    (name) => name === "payments",
  );
}

function reported(
  added: readonly Bound[],
  keys = ["order.*", "stock.*.done"],
  scope?: readonly string[],
) {
  const first = addListing(undefined, listing(AT_FIRST, ["order.*", "gone"]), {
    atMs: 1,
    topics: [],
  });
  const { found } = addListing(first, listing([...AT_FIRST, ...added], keys, scope), {
    atMs: 2,
    topics: [],
  });
  return found.map(newAddressText);
}

describe("a change to RabbitMQ's bindings", () => {
  it.each<[Bound, string]>([
    [
      ["shop", "stock.picked.v2", "next"],
      "routing key 'stock.picked.v2' of exchange 'shop' (queue 'next')",
    ],
    [
      ["shop", "order.#", "payments"],
      "routing key 'order.#' of exchange 'shop' (queue 'payments')",
    ],
    [
      ["billing", "sent", "payments"],
      "routing key 'sent' of exchange 'billing' (queue 'payments')",
    ],
    [["shop", "stock.*.done", "mailer"], "queue 'mailer'"],
  ])("is reported for %j", (added, text) => {
    expect(reported([added])).toEqual([text]);
  });

  it("is reported for an exchange that reaches a queue through another", () => {
    expect(
      reported([
        ["Shipped", "", "courier"],
        ["courier", "", "courier"],
      ]),
    ).toContain("exchange 'Shipped' (queue 'courier')");
  });

  it.each<[string, Bound]>([
    ["a key that an intake's wildcard covers", ["shop", "order.paid", "payments"]],
    ["an exclusive queue", ["shop", "x", { name: "tail", exclusive: true }]],
    ["an auto-delete queue", ["shop", "x", { name: "tail", auto_delete: true }]],
    [
      "a queue that a policy expires",
      ["shop", "x", { name: "tail", effective_policy_definition: { expires: 9 } }],
    ],
    [
      "a delay queue",
      [
        "shop",
        "x",
        { name: "wait", arguments: { "x-message-ttl": 9, "x-dead-letter-exchange": "shop" } },
      ],
    ],
    ["a generated name", ["shop", "x", "amq.gen-JzTY20BRgKO"]],
    ["a queue of Sagascope", ["shop", "x", "sagascope.other.bus"]],
    ["a dead-letter queue", ["shop", "x", "payments.dlq"]],
    ["a dead-letter exchange", ["failures", "", "parked"]],
    ["a temporary exchange", ["reply", "", "payments"]],
  ])("is not reported for %s", (_what, added) => {
    expect(reported([added])).toEqual([]);
  });

  it("is not reported once an intake has the key, or outside the scope", () => {
    const added: Bound[] = [
      ["shop", "a.b", "payments"],
      ["billing", "c", "invoices"],
    ];
    expect(reported(added)).toHaveLength(2);
    expect(reported(added, ["a.#"], ["shop"])).toEqual([]);
    expect(reported(added, ["a.#"], ["!invoices"])).toEqual([]);
  });
});
