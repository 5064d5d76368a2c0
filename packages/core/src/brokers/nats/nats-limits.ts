/** Fits pull requests to a consumer's limits, and to what a connection can buffer. */
import type { ConsumerConfig } from "@nats-io/jetstream";
import type { NatsParts } from "./nats-connection.ts";
import { isOverMaxBytes, type Pulled, type PullRequest, pull } from "./nats-pull.ts";

/**
 * The bytes that all shards of a subscription request at once. The server drops a connection as a slow consumer when
 * 64 MiB are queued for it, and a broker's subscriptions share one connection.
 */
export const SUBSCRIPTION_BYTES = 4 * 1024 * 1024;

/** How many messages of the largest size that the server accepts fit in `bytes`; at least one. */
export function countWithin({ connection }: NatsParts, bytes: number): number {
  return Math.max(1, Math.floor(bytes / (connection.info?.max_payload ?? bytes)));
}

/**
 * Pull up to `request.count` messages. A request that `endsEarly` returns fewer if they exceed a limit, but a message
 * that is larger than `bytesMax` arrives alone. Any other request is split into several.
 */
export async function pullWithinLimits(
  nats: NatsParts,
  request: PullRequest,
  limits: Pick<ConsumerConfig, "max_batch" | "max_bytes" | "max_expires">,
  bytesMax: number,
): Promise<readonly Pulled[]> {
  const countMax = Math.min(request.count, limits.max_batch || Infinity);
  const waitMs = Math.min(request.waitMs, Math.floor((limits.max_expires || Infinity) / 1e6));
  const maxBytes = Math.min(bytesMax, limits.max_bytes || Infinity);
  if (request.endsEarly && countMax > 1) {
    return pull(nats, { ...request, waitMs, count: countMax, maxBytes }).catch((error: unknown) => {
      if (!isOverMaxBytes(error)) throw error;
      return pull(nats, { ...request, waitMs, count: 1 });
    });
  }
  // These requests expect redeliveries, so they are limited by count. NATS 2.9 postpones a redelivery that exceeds
  // `max_bytes` for a whole lease.
  const pulled: Pulled[] = [];
  for (;;) {
    const count = Math.min(request.count - pulled.length, countMax, countWithin(nats, maxBytes));
    const part = await pull(nats, { ...request, waitMs, count }).catch((error: unknown) => {
      if (pulled.length === 0) throw error;
      return [];
    });
    pulled.push(...part);
    if (request.endsEarly || part.length < count || pulled.length >= request.count) return pulled;
  }
}
