import { assign, type MachineDefinition } from "sagascope";
import chart from "../charts/settlement.json" with { type: "json" };
import { CUSTOMER_FIELDS } from "../order-details.ts";
import { type CaptureAnswer, captureCard, type Payment } from "../services/card.ts";
import type { Answered, Heard } from "./seen-events.ts";

/** Captures the payment of a sale. Its subject is the payment's id. */
export const settlement: MachineDefinition = {
  chart,
  compatibleWith: ["1"],
  searchable: CUSTOMER_FIELDS,
  logic: {
    actions: { takePayment: assign(({ event }: Heard<Payment>) => ({ ...event.payload })) },
    guards: { isApproved: ({ event }: Answered<CaptureAnswer>) => event.output.approved },
    services: {
      settlePayment: (call) => {
        const { card, total, currency } = call.context as Payment; // `sale` has validated it
        return captureCard(call, { card, total, currency });
      },
    },
  },
  services: { settlePayment: { timeoutMs: 20_000, attemptsMax: 8, backoffMs: 1_000 } },
};
