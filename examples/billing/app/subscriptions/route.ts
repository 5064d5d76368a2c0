import { TransactionRollbackError } from "drizzle-orm";
import { db, subscriptions } from "../../lib/db.ts";
import { PRICE_CENTS } from "../../lib/plan.ts";
import { sagas } from "../../lib/sagas.ts";
import type { subscription } from "../../sagas/subscription.ts";

export async function POST(request: Request) {
  const email = (await request.formData()).get("email");
  if (typeof email !== "string" || !email.includes("@"))
    return Response.json({ error: "email is required" }, { status: 400 });
  const id = crypto.randomUUID();
  const input = { email, cents: PRICE_CENTS };
  try {
    await db.transaction(async (transaction) => {
      await sagas().start<typeof subscription>("subscription", id, input, { transaction });
      const { rowCount } = await transaction
        .insert(subscriptions)
        .values({ id, ...input })
        .onConflictDoNothing();
      if (rowCount === 0) transaction.rollback(); // the rollback also discards the event that starts the saga
    });
  } catch (error) {
    if (!(error instanceof TransactionRollbackError)) throw error;
    return Response.json({ error: "this email has signed up before" }, { status: 409 });
  }
  return Response.json({ id }, { status: 202 });
}
