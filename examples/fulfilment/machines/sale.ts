import { assign, type MachineDefinition } from "sagascope";
import chart from "../charts/sale.json" with { type: "json" };
import { CUSTOMER_FIELDS, readOrder } from "../order-details.ts";
import type { Heard } from "./seen-events.ts";

/** The ids that the checkout gives to a sale. Each is the subject of one instance. */
type SaleIds = Readonly<Record<"orderId" | "paymentId" | "shipmentId", string>>;

/** Follows an order through a payment and a shipment that run under their own subjects. */
export const sale: MachineDefinition = {
  chart,
  compatibleWith: ["1"],
  searchable: CUSTOMER_FIELDS,
  logic: {
    actions: {
      takeSale: assign(({ event }: Heard<SaleIds>) => {
        const { orderId, paymentId, shipmentId } = event.payload;
        const { customer, email, card, address, total, currency } = readOrder(event.payload);
        return { orderId, paymentId, shipmentId, customer, email, card, address, total, currency };
      }),
    },
  },
};
