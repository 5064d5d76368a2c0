import { and, eq, lt } from "drizzle-orm";
import { defineSaga } from "sagascope";
import { callBank } from "../lib/bank.ts";
import { db, subscriptions } from "../lib/db.ts";

export const monthlyBilling = defineSaga<{ scheduledFor: string }>("monthlyBilling")
  .step("load", {
    readOnly: true,
    async invoke({ context }) {
      const month = context.input.scheduledFor.slice(0, 7);
      const { id, email, cents, isActive, createdAt } = subscriptions;
      const due = await db
        .select({ id, email, cents })
        .from(subscriptions)
        .where(and(eq(isActive, true), lt(createdAt, new Date(month)))); // skip customers who signed up this month, because they paid at sign-up
      return { month, due };
    },
  })
  .forEach("charge", {
    items: ({ context }) => context.results.load.due,
    concurrency: 20,
    // The idempotency key includes the month, so running the saga again charges no customer twice. A declined card is
    // returned as a result, because throwing would fail the saga for all customers.
    invoke: ({ item: { id, email, cents }, context, signal }) =>
      callBank("charges", { email, cents, key: `${id}/${context.results.load.month}` }, signal),
    compensate: false, // the charges are due even if the run fails
  })
  .machine();
