import { defineSaga, RetryPolicy } from "sagascope";
import { type OrderDetails, REVIEW_FROM_TOTAL } from "../order-details.ts";
import { chargeCard, findCapture, refundCard, screenCard } from "../services/card.ts";
import { bookShipment, cancelShipment, quoteShipment } from "../services/carrier.ts";
import { sendMail } from "../services/mail.ts";
import { releaseStock, reserveStock } from "../services/warehouse.ts";
import { paperwork } from "./paperwork.ts";

type Review = { type: "shop.purchase.approve"; by: string } | { type: "shop.purchase.reject" };

/** A saga of nine steps that takes an order from the fraud check to the carrier. */
export const purchase = defineSaga<OrderDetails, Review>("purchase", {
  version: "4",
  startEvent: "shop.purchase.start",
})
  .parallel("check", {
    screen: { invoke: (call) => screenCard(call, call.context.input), readOnly: true },
    quote: { invoke: (call) => quoteShipment(call, call.context.input), readOnly: true },
  })
  .waitFor("review", {
    when: ({ context }) => context.input.total >= REVIEW_FROM_TOTAL,
    event: "shop.purchase.approve",
    rejectEvent: "shop.purchase.reject",
    timeoutMs: 86_400_000,
  })
  .forEach("reserve", {
    items: ({ context }) => context.input.lines,
    invoke: (call) => reserveStock(call, { lines: [call.item] }),
    compensate: (call) => releaseStock(call, { lines: [call.item] }),
  })
  .step("charge", {
    invoke: (call) => chargeCard(call, call.context.input),
    // The customer is waiting, so an outage fails the order after 75 seconds instead of making it wait.
    retry: new RetryPolicy({ maxAttempts: 5, baseMs: 5_000, maxMs: 40_000, jitter: "none" }),
    pauseOn: "programming-error",
    // A payment that needs 3-D Secure is pending. A webhook then wakes the saga, and the lookup decides.
    pendingMs: 3_600_000,
    lookup: findCapture,
    compensate: (call) => refundCard(call, call.context.input),
  })
  .step("invoice", {
    invoke: (call) => sendMail(call, { to: call.context.input.email, template: "invoice" }),
    compensate: (call) => sendMail(call, { to: call.context.input.email, template: "credit-note" }),
  })
  .step("papers", {
    invoke: paperwork,
    input: ({ context: { input } }) => ({
      customer: input.customer,
      email: input.email,
      address: input.address,
    }),
  })
  // Gives the customer a moment to cancel before the parcel is booked.
  .sleep("grace", { durationMs: 3_000 })
  .step("ship", {
    invoke: (call) => bookShipment(call, call.context.input),
    compensate: (call) => cancelShipment(call),
  })
  .machine();
