// Orders with one call each, whose timeout is a timer in the chart.
import { env } from "node:process";
import { defineProject, sagaBuilder } from "@sagascope/core";

const charge = {
  timeoutMs: 600_000,
  invoke: async ({ subject }: { readonly subject: string }) =>
    (await fetch(`${env.TEST_SERVICES_URL}/${subject}`)).text(),
};

export default defineProject({
  name: "shop",
  machines: [
    sagaBuilder("order").step("charge", charge).machine(),
    sagaBuilder("group")
      .parallel("both", { charge, note: { invoke: async () => null } })
      .machine(),
  ],
});
