import { expect, it } from "vitest";
import type { BrokerAddress } from "../brokers/broker-address.ts";
import { decodeJson, type JsonMapping } from "../brokers/json-mapping.ts";
import type { Project } from "../projects/define-project.ts";
import { importRejected } from "../testing/fixtures/asyncapi/plain-services.ts";

const BY_KEY = { typeFrom: { property: "routingKey" } };
const SHOP = { exchange: "shop", routingKey: "payment.*" };
const body = { orderId: 42, kind: "Captured" };

function imported(
  from: BrokerAddress,
  mapping: Partial<JsonMapping>,
  exchange?: string,
  typeFrom?: string,
) {
  const decode = decodeJson({ subjectFrom: "/orderId", ...mapping });
  const intakes = [{ from, decode }] as unknown as Project["intakes"];
  return importRejected(
    { intakes },
    { name: "warehouse", typeFrom },
    { address: "payment.captured", exchange, body },
  );
}

it.each<[BrokerAddress, Partial<JsonMapping>, string | undefined, string]>([
  [SHOP, BY_KEY, "shop", "payment.captured"],
  [SHOP, BY_KEY, "another", ""],
  [{ ...SHOP, routingKey: "order.#" }, BY_KEY, "shop", ""],
  [
    { exchange: "shop", routingKeys: ["order.#", "*.captured"] },
    BY_KEY,
    "shop",
    "payment.captured",
  ],
  [SHOP, { typeFrom: "/kind" }, "shop", "Captured"],
  [SHOP, { typeFrom: () => "computed", type: "fallback" }, "shop", ""],
  [
    { topic: "payment.captured" },
    { typeFrom: { property: "topic" } },
    undefined,
    "payment.captured",
  ],
  [{ topic: "payment.captured" }, { type: "paid" }, undefined, "paid"],
  [{ topic: "orders" }, { type: "placed" }, undefined, ""],
])(
  "with an intake of %j and %j, a message from the exchange %s has the type '%s'",
  (from, mapping, exchange, type) => {
    expect(imported(from, mapping, exchange).eventType).toBe(type);
  },
);

it("keeps the dead letter in its group, and prefers the source's own type", () => {
  const untyped = imported({ topic: "orders" }, BY_KEY, "shop");
  expect(imported(SHOP, BY_KEY, "shop").fingerprint).toBe(untyped.fingerprint);
  expect(imported(SHOP, BY_KEY, "shop", "/kind").eventType).toBe("Captured");
});
