import { env } from "node:process";
import { defineProject, sagaBuilder } from "@sagascope/core";

const payout = sagaBuilder<{ terms: string; payees: string[] }>("payout")
  .forEach("pay", {
    items: ({ context }) => context.input.payees,
    concurrency: 1,
    async invoke({ subject: order, item: service, idempotencyKey: key, context }) {
      const body = JSON.stringify({ order, service, key });
      await fetch(env.TEST_SERVICES_URL ?? "", { method: "POST", body });
      return context.input.terms.length;
    },
  })
  .machine();

export default defineProject({ name: "shop", machines: [payout] });
