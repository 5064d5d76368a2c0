import { eq } from "drizzle-orm";
import { defineSaga, NonRetryableError } from "sagascope";
import { callBank } from "../lib/bank.ts";
import { db, subscriptions } from "../lib/db.ts";
import { REFUND_PERIOD_MS } from "../lib/plan.ts";

async function setActive(id: string, isActive: boolean) {
  await db.update(subscriptions).set({ isActive }).where(eq(subscriptions.id, id));
}

export const subscription = defineSaga<{ email: string; cents: number }>("subscription")
  .step("charge", {
    async invoke({ context, idempotencyKey: key, signal }) {
      const { isDeclined } = await callBank("charges", { ...context.input, key }, signal);
      if (isDeclined) throw new NonRetryableError("card declined");
    },
    // The bank refunds by the charge's idempotency key, so this works even if the charge's response was lost.
    compensate: ({ stepIdempotencyKey: key, signal }) => callBank("refunds", { key }, signal),
    compensateOnFailure: true,
  })
  .request("openAccount", {
    service: "accounts",
    command: "account.open",
    data: ({ context }) => ({ email: context.input.email }),
    success: "account.opened",
    timeoutMs: 600_000,
    compensate: { command: "account.close", success: "account.closed" },
    compensateOnFailure: true,
  })
  .step("activate", {
    invoke: ({ subject }) => setActive(subject, true),
    compensate: ({ subject }) => setActive(subject, false),
    compensateOnFailure: true,
  })
  // Keep the saga running for the refund period: until it completes, a cancellation compensates the steps above.
  .sleep("refundPeriod", { durationMs: REFUND_PERIOD_MS })
  .machine();
