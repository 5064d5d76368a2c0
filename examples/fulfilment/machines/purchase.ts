import { NonRetryableError, RetryPolicy, sagaBuilder } from "@sagascope/core";
import { type OrderDetails, REVIEW_FROM_TOTAL } from "../order-details.ts";
import { captureCard, findCapture, refundCard, screenCard } from "../services/card.ts";
import { bookShipment, cancelShipment, quoteShipment } from "../services/carrier.ts";
import { sendMail } from "../services/mail.ts";
import { releaseStock, reserveStock } from "../services/warehouse.ts";
import { paperwork } from "./paperwork.ts";

type Review = { type: "shop.purchase.approve"; by: string } | { type: "shop.purchase.reject" };

/** Waits 5, 10, 20 and 40 seconds between attempts, which outlasts an outage of a minute. */
const retry = new RetryPolicy({ maxAttempts: 5, baseMs: 5_000, maxMs: 40_000, jitter: "none" });
const RETRIED = { retry, compensateRetry: retry };

/** A saga of nine steps that takes an order from the fraud check to the carrier. */
export const purchase = sagaBuilder<OrderDetails, Review>("purchase", {
  version: "3",
  startEvent: "shop.purchase.start",
  unrecognizedErrors: "unknown",
})
  .parallel("check", {
    screen: { invoke: (call) => screenCard(call, call.context.input), readOnly: true, retry },
    quote: { invoke: (call) => quoteShipment(call, call.context.input), readOnly: true, retry },
  })
  .waitFor("review", {
    when: ({ context }) => context.input.total >= REVIEW_FROM_TOTAL,
    event: "shop.purchase.approve",
    rejectEvent: "shop.purchase.reject",
    timeoutMs: 86_400_000,
  })
  .forEach("reserve", {
    ...RETRIED,
    items: ({ context }) => context.input.lines,
    invoke: (call) => reserveStock(call, { lines: [call.item] }),
    compensate: (call) => releaseStock(call, { lines: [call.item] }),
  })
  .step("charge", {
    ...RETRIED,
    async invoke(call) {
      const answer = await captureCard(call, call.context.input);
      if (!answer.approved) throw new NonRetryableError(answer.reason);
      return { captureId: answer.captureId };
    },
    // A payment that needs 3-D Secure is pending. A webhook then wakes the saga, and the lookup decides.
    pendingMs: 3_600_000,
    lookup: findCapture,
    compensate: (call) => refundCard(call, call.context.input),
  })
  .step("invoice", {
    ...RETRIED,
    invoke: (call) => sendMail(call, { to: call.context.input.email, template: "invoice" }),
    compensate: (call) => sendMail(call, { to: call.context.input.email, template: "credit-note" }),
  })
  .step("papers", {
    invoke: paperwork,
    input: ({ context }) => ({ address: context.input.address }),
  })
  // Gives the customer a moment to cancel before the parcel is booked.
  .sleep("grace", { durationMs: 3_000 })
  .step("ship", {
    ...RETRIED,
    invoke: (call) => bookShipment(call, call.context.input),
    compensate: (call) => cancelShipment(call),
  })
  .machine();
