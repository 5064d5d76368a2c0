import { defineProject, type Project, type Route } from "sagascope";
import { type Broker, toBroker } from "sagascope/brokers";
import { fulfil } from "./machines/fulfil.ts";
import { fulfilV1 } from "./machines/fulfil-v1.ts";
import { order } from "./machines/order.ts";
import { paperwork } from "./machines/paperwork.ts";
import { payment } from "./machines/payment.ts";
import { purchase } from "./machines/purchase.ts";
import { sale } from "./machines/sale.ts";
import { settlement } from "./machines/settlement.ts";
import { shipment } from "./machines/shipment.ts";
import { warehouse } from "./machines/warehouse.ts";
import { CUSTOMER_FIELDS } from "./order-details.ts";
import { COMMANDS_AT_BROKER, EVENTS_AT_BROKER } from "./shop-broker.ts";

/** Each route delivers one event type on one topic to a machine. */
const routes: readonly Route[] = [
  { topic: "commands", type: "xsm.fulfil.START", machine: "fulfil" },

  { topic: "commands", type: "shop.purchase.start", machine: "purchase" },
  { topic: "commands", type: "shop.purchase.approve", machine: "purchase", starts: false },
  { topic: "commands", type: "shop.purchase.reject", machine: "purchase", starts: false },

  { topic: "commands", type: "shop.order.place", machine: "order" },
  { topic: "commands", type: "shop.order.cancel", machine: "order" },
  { topic: "events", type: "payment.captured", machine: "order" },
  { topic: "events", type: "payment.declined", machine: "order" },
  { topic: "events", type: "payment.refunded", machine: "order" },
  { topic: "events", type: "parcel.packed", machine: "order" },
  { topic: "events", type: "parcel.failed", machine: "order" },

  { topic: "events", type: "order.placed", machine: "payment" },
  { topic: "events", type: "order.completed", machine: "payment" },
  { topic: "events", type: "order.cancelled", machine: "payment" },

  { topic: "events", type: "order.placed", machine: "warehouse" },
  { topic: "events", type: "payment.captured", machine: "warehouse" },
  { topic: "events", type: "order.completed", machine: "warehouse" },
  { topic: "events", type: "order.cancelled", machine: "warehouse" },

  // These machines have different subjects, so `keyFrom` names the field that identifies the receiving instance.
  { topic: "commands", type: "shop.sale.open", machine: "sale" },
  { topic: "events", type: "sale.opened", machine: "settlement", keyFrom: "/data/paymentId" },
  { topic: "events", type: "sale.paid", machine: "shipment", keyFrom: "/data/shipmentId" },
  { topic: "events", type: "parcel.collected", machine: "shipment", starts: false },
  { topic: "events", type: "parcel.delivered", machine: "shipment", starts: false },
  ...["settlement.succeeded", "settlement.declined", "shipment.delivered"].map((type) => ({
    topic: "events",
    type,
    machine: "sale",
    keyFrom: "/data/orderId",
    starts: false,
  })),
];

/**
 * Define the shop's project.
 *
 * @param broker - the source of orders and the destination of events; if undefined, orders arrive over HTTP
 */
export function shopOn(broker: Broker | undefined): Project {
  return defineProject({
    name: "shop",
    topics: ["commands", "events"],
    // Declaring an observer lets another service publish to `events`; an event without a route is only recorded.
    // The carrier publishes parcel tracking there.
    observers: [
      {
        name: "carrier",
        topic: "events",
        source: "/carrier",
        types: ["parcel.collected", "parcel.scanned", "parcel.delivered"],
      },
    ],
    // Declared schemas are the contract for consumers. For event types without one, the AsyncAPI pages infer a schema
    // from recorded events.
    schemas: {
      "payment.captured": {
        type: "object",
        description: "The customer's card was charged.",
        required: ["total", "currency", "captureId"],
        properties: {
          total: { type: "integer", minimum: 0, description: "in the currency's smallest unit" },
          currency: { type: "string", pattern: "^[A-Z]{3}$", description: "ISO 4217" },
          captureId: { type: "string", description: "the card service's own, for refunds" },
        },
      },
      "payment.declined": {
        type: "object",
        required: ["reason"],
        properties: { reason: { type: "string", description: "as the card service puts it" } },
      },
    },
    machines: [
      // Running instances of an earlier version continue on its own code (`previous`) or on today's (`compatibleWith`).
      { ...fulfil, searchable: CUSTOMER_FIELDS, previous: [fulfilV1] },
      order,
      { ...paperwork, searchable: CUSTOMER_FIELDS, compatibleWith: ["1"] },
      payment,
      { ...purchase, searchable: CUSTOMER_FIELDS, compatibleWith: ["1", "2", "3"] },
      sale,
      settlement,
      shipment,
      warehouse,
    ],
    ...(broker === undefined
      ? {}
      : {
          intakes: [{ broker, from: COMMANDS_AT_BROKER, topic: "commands" }],
          relays: [
            { name: "to-broker", topic: "events", publish: toBroker(broker, EVENTS_AT_BROKER) },
          ],
        }),
    routes,
  });
}
