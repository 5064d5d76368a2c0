import { assign, type MachineDefinition } from "sagascope";
import chart from "../charts/payment.json" with { type: "json" };
import { CUSTOMER_FIELDS, readOrder } from "../order-details.ts";
import { type CaptureAnswer, captureCard, refundCard } from "../services/card.ts";
import type { Answered, Heard } from "./seen-events.ts";

/** Captures an order's payment, and refunds it if the order is cancelled. */
export const payment: MachineDefinition = {
  chart,
  searchable: CUSTOMER_FIELDS,
  logic: {
    actions: {
      takeOrder: assign(({ event }: Heard<unknown>) => ({ ...readOrder(event.payload) })),
      noteCapture: assign(({ event }: Answered<{ captureId: string }>) => ({
        captureId: event.output.captureId,
      })),
      noteDecline: assign(({ event }: Answered<{ reason: string }>) => ({
        reason: event.output.reason,
      })),
      noteRefund: assign(({ event }: Answered<{ refundId: string }>) => ({
        refundId: event.output.refundId,
      })),
    },
    guards: {
      isApproved: ({ event }: Answered<CaptureAnswer>) => event.output.approved,
    },
    services: {
      capturePayment: (call) => captureCard(call, readOrder(call.context)),
      refundPayment: (call) => refundCard(call, readOrder(call.context)),
    },
  },
  verify: {
    undoes: { refundPayment: "capturePayment" },
    refusalStates: ["declined"],
    successStates: ["settled"],
  },
  services: {
    // The chart has no `onError`, so the call becomes a dead letter after these attempts. Without them, it would wait out
    // an outage. The timeout is generous because a call that times out may still charge the card.
    capturePayment: { timeoutMs: 20_000, attemptsMax: 4, backoffMs: 500 },
    refundPayment: { timeoutMs: 5_000, attemptsMax: 6, backoffMs: 500 },
  },
};
