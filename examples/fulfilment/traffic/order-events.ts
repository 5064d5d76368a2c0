import { type OrderDetails, REVIEW_FROM_TOTAL } from "../order-details.ts";
import { seededRandom } from "../seeded-random.ts";
import {
  DECLINED_CARD,
  ISSUER_DOWN_CARD,
  LOST_ANSWER_CARD,
  NO_REFUND_CARD,
  SECURE_CARD,
  SOLD_OUT_SKU,
  UNSERVED_POSTCODE,
} from "../world/special-values.ts";
import { drawOrder } from "./draw-order.ts";
import { type Scenario, scenarioOf } from "./scenarios.ts";

/** A CloudEvent 1.0, as structured JSON. */
export interface CloudEvent {
  readonly specversion: "1.0";
  readonly id: string;
  readonly type: string;
  readonly source: string;
  readonly subject: string;
  readonly time: string;
  readonly correlationid?: string;
  readonly data: object;
}

/** An event, and how long to wait after the previous event was accepted before sending it. */
export interface TimedEvent {
  readonly afterMs: number;
  readonly event: Omit<CloudEvent, "time">;
}

const PLACE = "shop.order.place";
const CANCEL = "shop.order.cancel";
const START = "xsm.fulfil.START";
const PURCHASE = "shop.purchase.start";

/** The delay before a late cancellation: long enough for the order to finish when no faults are injected. */
const LATE_MS = 15_000;

/**
 * All events that the shop's checkout sends for order `number`. The same seed and number produce the same events and
 * ids, so resending them is safe.
 */
export function orderEvents(seed: number, number: number): readonly TimedEvent[] {
  const order = drawOrder(seededRandom(seed, "order", number));
  const at = (name: string, type: string, data: object, afterMs = 0): TimedEvent => ({
    afterMs,
    event: {
      specversion: "1.0",
      id: `till-${seed}-${number}-${name}`,
      type,
      source: "/shop/till",
      subject: `order-${number}`,
      correlationid: `till-${seed}-${number}`,
      data,
    },
  });
  return EVENTS[scenarioOf(seed, number)](order, at, number);
}

type At = (name: string, type: string, data: object, afterMs?: number) => TimedEvent;
type Story = (order: OrderDetails, at: At, number: number) => readonly TimedEvent[];

const EVENTS: Readonly<Record<Scenario, Story>> = {
  "order-happy": (order, at) => [at("place", PLACE, order)],
  "order-declined": (order, at) => [at("place", PLACE, paidWith(order, DECLINED_CARD))],
  "order-sold-out": (order, at) => [at("place", PLACE, withLine(order, SOLD_OUT_SKU, 12_900))],
  "order-cancelled": (order, at) => [
    at("place", PLACE, order),
    at("cancel", CANCEL, { reason: "ordered by mistake" }, 700),
  ],
  "order-stuck": (order, at) => [at("place", PLACE, paidWith(order, ISSUER_DOWN_CARD))],
  "sale-happy": (order, at, number) => [
    at("open", "shop.sale.open", {
      ...order,
      orderId: `order-${number}`,
      paymentId: `payment-${number}`,
      shipmentId: `shipment-${number}`,
    }),
  ],
  "saga-happy": (order, at) => [at("start", START, order)],
  "saga-compensated": (order, at) => [at("start", START, sentNowhere(order))],
  "saga-stuck": (order, at) => [at("start", START, sentNowhere(paidWith(order, NO_REFUND_CARD)))],
  "purchase-happy": (order, at) => [at("start", PURCHASE, order)],
  "purchase-pending": (order, at) => [at("start", PURCHASE, paidWith(order, SECURE_CARD))],
  "purchase-reviewed": (order, at) => [
    at("start", PURCHASE, withLine(order, "samovar-brass", REVIEW_FROM_TOTAL)),
    at("approve", "shop.purchase.approve", { by: "risk team" }, 10_000),
  ],
  "purchase-retried": (order, at) => [at("start", PURCHASE, paidWith(order, ISSUER_DOWN_CARD))],
  "purchase-compensated": (order, at) => [at("start", PURCHASE, sentNowhere(order))],
  "purchase-unknown": (order, at) => [at("start", PURCHASE, paidWith(order, LOST_ANSWER_CARD))],
  "unknown-type": (order, at) => [at("place", "shop.order.plcae", order)],
  "unknown-currency": (order, at) => [at("place", PLACE, { ...order, currency: "DOUBLOONS" })],
  "reused-id": (order, at) => [
    at("place", PLACE, order),
    at("place", PLACE, { ...order, total: order.total + 100 }, 1_000),
  ],
  "late-cancel": (order, at) => [
    at("place", PLACE, order),
    at("cancel", CANCEL, { reason: "found it cheaper" }, LATE_MS),
  ],
};

function paidWith(order: OrderDetails, number: string): OrderDetails {
  return { ...order, card: { ...order.card, number } };
}

function withLine(order: OrderDetails, sku: string, price: number): OrderDetails {
  const line = { sku, quantity: 1, price };
  return { ...order, lines: [...order.lines, line], total: order.total + line.price };
}

function sentNowhere(order: OrderDetails): OrderDetails {
  return { ...order, address: { ...order.address, postcode: UNSERVED_POSTCODE } };
}
