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
    const isRefundable = Date.now() - ended.createdAt.getTime() < REFUND_PERIOD_MS;
    const refund = isRefundable && (await cancelSaga(id, transaction));
    return Response.json({ refund }, { status: 202 });
  });
}

/** @returns false if the saga has completed, so that nothing is refunded */
async function cancelSaga(id: string, transaction: object): Promise<boolean> {
  try {
    await sagas().cancel("subscription", id, { reason: "by customer", transaction });
    return true;
  } catch (error) {
    // By its code, because Next.js may bundle the error's class more than once.
    if ((error as { code?: string }).code === "EVENT_REFUSED") return false;
    throw error;
  }
}
