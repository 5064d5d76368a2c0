import { createHash } from "node:crypto";
import { isAmqpName } from "./rabbitmq-connection.ts";

const REPLAY_EXCHANGE = /^sagascope\.replay\.[0-9a-f]{16}\.(.+)$/s;
const EXCHANGE_DESTINATION = /^exchange:(.+)$/s;

/**
 * The name of a private exchange that leads to one queue. It ends with the queue's name, so that the queue can be
 * recovered when a framework records only the exchange.
 *
 * @param use - varies the name, for a permission check that must not touch the real exchange
 */
export function replayExchange(queue: string, use = "replay"): string {
  const digest = createHash("sha256").update(`${use}\n${queue}`).digest("hex");
  const prefix = `sagascope.replay.${digest.slice(0, 16)}`;
  return isAmqpName(`${prefix}.${queue}`) ? `${prefix}.${queue}` : prefix;
}

/** The queue that a {@link replayExchange} led to; undefined for any other exchange. */
export function queueOfReplayExchange(exchange: string): string | undefined {
  return REPLAY_EXCHANGE.exec(exchange)?.[1];
}

/** The origin of a message that names an exchange but no queue. */
export function exchangeDestination(exchange: string): string {
  return `exchange:${exchange}`;
}

/** The exchange of an {@link exchangeDestination}; undefined for a queue's name. */
export function exchangeOfDestination(destination: string): string | undefined {
  return EXCHANGE_DESTINATION.exec(destination)?.[1];
}
