import type { OrderDetails } from "../order-details.ts";
import { acceptedBody, callWorld, type OutsideCall, textIn } from "./call-world.ts";

type Destination = Pick<OrderDetails, "address">;

export async function printLabel(call: OutsideCall, destination: Destination) {
  const reply = await callWorld("carrier/labels", call, destination);
  return { labelId: textIn(acceptedBody(reply), "labelId") };
}

/** Book a parcel's collection. Throws if the carrier does not serve the address. */
export async function bookShipment(call: OutsideCall, destination: Destination) {
  const reply = await callWorld("carrier/shipments", call, destination);
  return { shipmentId: textIn(acceptedBody(reply), "shipmentId") };
}
