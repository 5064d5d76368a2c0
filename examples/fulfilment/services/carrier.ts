import type { OrderDetails } from "../order-details.ts";
import { acceptedBody, callWorld, type OutsideCall, textIn } from "./call-world.ts";

export type Destination = Pick<OrderDetails, "address">;

export async function printLabel(call: OutsideCall, destination: Destination) {
  const reply = await callWorld("carrier/labels", call, destination);
  return { labelId: textIn(acceptedBody(reply), "labelId") };
}

export async function addToManifest(
  call: OutsideCall,
  destination: Destination,
): Promise<{ entryId: string }> {
  const reply = await callWorld("carrier/manifest-entries", call, destination);
  return { entryId: textIn(acceptedBody(reply), "entryId") };
}

/** Throws if the manifest of the destination is closed. */
export async function removeFromManifest(
  call: OutsideCall,
  destination: Destination,
): Promise<void> {
  acceptedBody(await callWorld("carrier/manifest-removals", call, destination));
}

/** Book a parcel's collection. Throws if the carrier does not serve the address. */
export async function bookShipment(call: OutsideCall, destination: Destination) {
  const reply = await callWorld("carrier/shipments", call, destination);
  return { shipmentId: textIn(acceptedBody(reply), "shipmentId") };
}

/** Book a tracked pickup. The carrier then sends webhooks whose subject is the call's subject. */
export async function bookPickup(call: OutsideCall, destination: Destination): Promise<void> {
  acceptedBody(await callWorld("carrier/pickups", call, destination));
}

/** Cancel this order's collection. Also succeeds if none was booked. */
export async function cancelShipment(call: OutsideCall): Promise<void> {
  acceptedBody(await callWorld("carrier/cancellations", call, {}));
}

export async function quoteShipment(
  call: OutsideCall,
  destination: Destination,
): Promise<{ tariff: string }> {
  const reply = await callWorld("carrier/quotes", call, destination);
  return { tariff: textIn(acceptedBody(reply), "tariff") };
}
