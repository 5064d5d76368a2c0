import { defineSaga } from "sagascope";
import type { OrderDetails } from "../order-details.ts";
import { addToManifest, printLabel, removeFromManifest } from "../services/carrier.ts";

/** A child saga of `purchase`, which prepares a parcel's papers. */
export const paperwork = defineSaga<Pick<OrderDetails, "customer" | "email" | "address">>(
  "paperwork",
  { version: "2" },
)
  // A label that is never used costs nothing.
  .step("label", { invoke: (call) => printLabel(call, call.context.input), readOnly: true })
  .step("manifest", {
    invoke: (call) => addToManifest(call, call.context.input),
    compensate: (call) => removeFromManifest(call, call.context.input),
  })
  .machine();
