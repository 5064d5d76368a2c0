// A project written for the release that produced this folder's database dump. It must keep working unchanged.
import { defineProject, defineSaga } from "@sagascope/core";

/** A timeout that must outlast the fixture. */
const DECADES_MS: number = 30 * 365 * 86_400_000;

/** Its bank is outside the project, and answers by events. */
const invoice = defineSaga("invoice")
  .request("charge", {
    service: "bank",
    command: "bank.charge",
    success: "bank.charged",
    failure: "bank.declined",
    timeoutMs: DECADES_MS,
    compensateOnFailure: true,
    compensate: { command: "bank.refund", success: "bank.refunded", timeoutMs: DECADES_MS },
  })
  .waitFor("packing", { event: "PACKED", timeoutMs: DECADES_MS })
  .step("ship", { invoke: async () => "shipped" })
  .machine();

export default defineProject({ name: "shop", machines: [invoice] });
