import { assign, type MachineDefinition, type ServiceCall } from "sagascope";
import chart from "../charts/order.json" with { type: "json" };
import { CUSTOMER_FIELDS, readOrder } from "../order-details.ts";
import { sendMail } from "../services/mail.ts";
import type { Heard } from "./seen-events.ts";

/** Why an order ended. Comes from the event's data, or else from the action's params in the chart. */
interface Reason {
  readonly reason?: string;
}

/** Tracks an order through placement, payment and packing, and decides when it is complete or cancelled. */
export const order: MachineDefinition = {
  chart,
  searchable: [...CUSTOMER_FIELDS, "parcelId"],
  logic: {
    actions: {
      // A pure action: it updates the context as part of the step.
      takeOrder: assign(({ event }: Heard<unknown>) => ({ ...readOrder(event.payload) })),
      noteParcel: assign(({ event }: Heard<{ parcelId: string }>) => ({
        parcelId: event.payload.parcelId,
      })),
      noteReason: assign(({ event }: Heard<Reason | undefined>, params: Reason | undefined) => ({
        reason: event.payload?.reason ?? params?.reason ?? null,
      })),

      // A side-effect action: it runs after the step has committed, at least once.
      mailCustomer: (call: ServiceCall) =>
        sendMail(call, { to: readOrder(call.context).email, template: templateOf(call.params) }),
    },
  },
  services: {
    mailCustomer: { timeoutMs: 5_000, attemptsMax: 5 },
  },
};

function templateOf(params: unknown): string {
  const { template } = { template: undefined, ...(params as object) };
  return String(template);
}
