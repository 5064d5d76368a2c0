import { type MachineDefinition, RetryPolicy, type ServiceCall, sagaBuilder } from "sagascope";
import { type OrderDetails, readOrder } from "../order-details.ts";
import { chargeCard, refundCard } from "../services/card.ts";
import { bookShipment } from "../services/carrier.ts";
import { sendMail } from "../services/mail.ts";
import { releaseStock, reserveStock } from "../services/warehouse.ts";

const saga = sagaBuilder("fulfil", { startEvent: "START" })
  .step("reserve", {
    invoke: "reserveStock",
    compensate: "releaseStock",
    timeoutMs: 5_000,
    retry: new RetryPolicy({ maxAttempts: 3 }),
  })
  .step("charge", { invoke: "chargeCard", compensate: "refundCard" })
  .step("ship", { invoke: "bookShipment", timeoutMs: 10_000 })
  .onFailure("notify");

/** The first version of `fulfil`, kept only for its running instances. Copy `fulfil.ts` instead. */
export const fulfilV1: MachineDefinition = {
  chart: { ...saga.build(), version: "1" },
  logic: {
    ...saga.logic(),
    actions: {
      ...saga.logic().actions,
      notify: (call: ServiceCall) =>
        sendMail(call, { to: orderOf(call).email, template: "order-failed" }),
    },
    services: {
      reserveStock: (call) => reserveStock(call, orderOf(call)),
      releaseStock: (call) => releaseStock(call),
      chargeCard: (call) => chargeCard(call, orderOf(call)),
      refundCard: (call) => refundCard(call, orderOf(call)),
      bookShipment: (call) => bookShipment(call, orderOf(call)),
    },
  },
  services: {
    // Any failed step makes the saga compensate. These retries keep a brief outage from failing the order.
    chargeCard: { timeoutMs: 90_000, attemptsMax: 3, backoffMs: 500 },
    refundCard: { timeoutMs: 5_000, attemptsMax: 6, backoffMs: 500 },
    releaseStock: { timeoutMs: 5_000, attemptsMax: 6, backoffMs: 500 },
  },
};

/** A saga stores its start event's data in `context.input`. */
function orderOf({ context }: ServiceCall): OrderDetails {
  return readOrder(context.input);
}
