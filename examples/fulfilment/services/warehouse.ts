import type { OrderDetails } from "../order-details.ts";
import { acceptedBody, callWorld, type OutsideCall, reasonOf, textIn } from "./call-world.ts";

type Goods = Pick<OrderDetails, "lines">;

export type PackAnswer =
  | { readonly packed: true; readonly parcelId: string }
  | { readonly packed: false; readonly reason: string };

const SOLD_OUT = 409;

/** Reserve stock. Throws if an item is sold out, which fails the saga's step. */
export async function reserveStock(call: OutsideCall, goods: Goods) {
  const reply = await callWorld("warehouse/reservations", call, goods);
  return { reservationId: textIn(acceptedBody(reply), "reservationId") };
}

/** Return this order's reserved or packed items to stock: all of them, or only `goods`. */
export async function releaseStock(call: OutsideCall, goods?: Goods) {
  const reply = await callWorld("warehouse/releases", call, goods ?? {});
  return { releaseId: textIn(acceptedBody(reply), "releaseId") };
}

/** Pick and pack the items. Sold out is returned as a result, so that a chart can branch on it. */
export async function packParcel(call: OutsideCall, goods: Goods): Promise<PackAnswer> {
  const reply = await callWorld("warehouse/parcels", call, goods);
  if (reply.status === SOLD_OUT) return { packed: false, reason: reasonOf(reply) };
  return { packed: true, parcelId: textIn(acceptedBody(reply), "parcelId") };
}
