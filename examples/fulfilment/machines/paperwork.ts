import { RetryPolicy, sagaBuilder } from "@sagascope/core";
import type { OrderDetails } from "../order-details.ts";
import { addToManifest, printLabel, removeFromManifest } from "../services/carrier.ts";

const retry = new RetryPolicy({ maxAttempts: 5, baseMs: 5_000, maxMs: 40_000, jitter: "none" });

/** A child saga of `purchase`, which prepares a parcel's papers. */
export const paperwork = sagaBuilder<Pick<OrderDetails, "address">>("paperwork", {
  version: "1",
  unrecognizedErrors: "unknown",
})
  // A label that is never used costs nothing.
  .step("label", { retry, invoke: (call) => printLabel(call, call.context.input), readOnly: true })
  .step("manifest", {
    retry,
    compensateRetry: retry,
    invoke: (call) => addToManifest(call, call.context.input),
    compensate: (call) => removeFromManifest(call, call.context.input),
  })
  .machine();
