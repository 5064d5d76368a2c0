import { createMessage } from "sagascope/outbox";
import { fromPrisma, publishMessages } from "sagascope/postgres";
import type { PrismaClient } from "./generated/client.ts";
import { outboxTable } from "./outbox.ts";

/** The body of a message about an order. */
export interface OrderNews {
  readonly order: number;
  readonly state: string;
}

/** Create an order and its outbox messages in one transaction, so that all commit or none does. */
export async function placeOrder(
  prisma: PrismaClient,
  order: { readonly id: number; readonly customer: string },
): Promise<void> {
  await prisma.$transaction(async (transaction) => {
    await transaction.order.create({ data: { ...order, state: "placed" } });
    const body: OrderNews = { order: order.id, state: "placed" };
    await publishMessages(fromPrisma(transaction), outboxTable, [
      createMessage({ topic: "orders", key: `order-${order.id}`, body }),
      createMessage({ topic: "mail", key: order.customer, body: { subject: "Thank you!" } }),
    ]);
  });
}
