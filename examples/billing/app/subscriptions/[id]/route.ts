import { and, eq } from "drizzle-orm";
import { db, subscriptions } from "../../../lib/db.ts";
import { REFUND_PERIOD_MS } from "../../../lib/plan.ts";
import { sagas } from "../../../lib/sagas.ts";

export async function DELETE(_request: Request, { params }: { params: Promise<{ id: string }> }) {
  const { id } = await params;
  return db.transaction(async (transaction) => {
    const [ended] = await transaction
      .update(subscriptions)
      .set({ isActive: false })
      .where(and(eq(subscriptions.id, id), eq(subscriptions.isActive, true)))
      .returning();
    if (!ended) return Response.json({ error: "no active subscription" }, { status: 404 });
    const refund = Date.now() - ended.createdAt.getTime() < REFUND_PERIOD_MS;
    if (refund) await sagas().cancel("subscription", id, { reason: "by customer", transaction });
    return Response.json({ refund }, { status: 202 });
  });
}
