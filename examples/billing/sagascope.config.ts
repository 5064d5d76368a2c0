import { defineProject } from "sagascope";
import { toWebhook } from "sagascope/brokers";
import { monthlyBilling } from "./sagas/monthly-billing.ts";
import { subscription } from "./sagas/subscription.ts";

const { ACCOUNTS_URL: url = "", ACCOUNTS_SECRET: secret = "" } = process.env;

export default defineProject({
  name: "billing",
  machines: [
    { ...subscription, searchable: ["email"] },
    {
      ...monthlyBilling,
      services: { charge: { rate: { limit: 20, perMs: 1_000 } } },
    },
  ],
  schedules: [{ name: "monthly", cron: "0 0 1 * *", machine: "monthlyBilling", missed: "all" }],
  feeds: [
    {
      name: "accounts",
      topic: "events",
      types: ["account.open", "account.close"],
      sink: toWebhook({ url, secret }),
    },
  ],
});
