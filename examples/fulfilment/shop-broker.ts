import { type Broker, brokerOfUrl } from "sagascope/brokers";

/** The broker topic on which customers' orders arrive. */
export const COMMANDS_AT_BROKER = "shop.commands";
/** The broker topic on which the shop publishes its events. */
export const EVENTS_AT_BROKER = "shop.events";

/**
 * Create the shop's broker from a URL: `redis://…`, `nats://…`, `amqp://…`, `kafka://…` or `sqs://region`.
 *
 * @returns undefined without a URL, in which case orders arrive over HTTP
 */
export function shopBroker(url: string | undefined): Broker | undefined {
  return url ? brokerOfUrl(url) : undefined;
}
