import { assign, type JsonObject, type MachineDefinition } from "sagascope";
import chart from "../charts/shipment.json" with { type: "json" };
import { CUSTOMER_FIELDS } from "../order-details.ts";
import { bookPickup, type Destination } from "../services/carrier.ts";
import type { Heard } from "./seen-events.ts";

/** Books the pickup of a sale's parcel, and follows the carrier's webhooks. Its subject is the shipment's id. */
export const shipment: MachineDefinition = {
  chart,
  compatibleWith: ["1"],
  searchable: CUSTOMER_FIELDS,
  logic: {
    actions: { takeShipment: assign(({ event }: Heard<JsonObject>) => ({ ...event.payload })) },
    services: {
      // `sale` has validated the address.
      bookPickup: (call) =>
        bookPickup(call, { address: call.context.address } as unknown as Destination),
    },
  },
  services: { bookPickup: { timeoutMs: 20_000, attemptsMax: 8, backoffMs: 1_000 } },
};
