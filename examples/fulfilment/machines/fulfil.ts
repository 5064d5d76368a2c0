import { defineSaga } from "sagascope";
import type { OrderDetails } from "../order-details.ts";
import { chargeCard, refundCard } from "../services/card.ts";
import { bookShipment } from "../services/carrier.ts";
import { sendMail } from "../services/mail.ts";
import { releaseStock, reserveStock } from "../services/warehouse.ts";

/**
 * A saga that fulfils an order step by step. If a service refuses a step, the earlier steps are compensated in reverse
 * order. If a service is down, the order waits until it answers again.
 */
export const fulfil = defineSaga<OrderDetails>("fulfil", { version: "2", startEvent: "START" })
  .step("reserve", {
    invoke: (call) => reserveStock(call, call.context.input),
    compensate: (call) => releaseStock(call),
  })
  .step("charge", {
    invoke: (call) => chargeCard(call, call.context.input),
    compensate: (call) => refundCard(call, call.context.input),
  })
  .step("ship", { invoke: (call) => bookShipment(call, call.context.input) })
  .onFailure((call) => sendMail(call, { to: call.context.input.email, template: "order-failed" }))
  .machine();
