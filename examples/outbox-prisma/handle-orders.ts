import { createOutboxQueue, type OutboxQueue } from "sagascope/outbox";
import type { PrismaClient } from "./generated/client.ts";
import { prismaOutbox } from "./outbox.ts";
import type { OrderNews } from "./place-order.ts";

/** Handle order events directly from the outbox table, without a broker. */
export function handleOrders(
  prisma: PrismaClient,
  onNews: (news: OrderNews) => Promise<void>,
): OutboxQueue {
  const queue = createOutboxQueue({ storage: prismaOutbox(prisma) });
  queue.subscribe<OrderNews>(["orders"], ({ body }) => onNews(body));
  return queue;
}
