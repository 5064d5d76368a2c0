import { isAddressField, matchesAddress } from "../brokers/address-pattern.ts";
import { type BrokerAddress, bindingKeysOf } from "../brokers/broker-address.ts";
import type { FailedMessage } from "../brokers/dead-letter-queue.ts";
import { jsonFormOf } from "../brokers/json-mapping.ts";
import { springFailure } from "../brokers/rabbitmq/frameworks/spring.ts";
import { deathsOf, type Routing } from "../brokers/rabbitmq/rabbitmq-deaths.ts";
import { queueOfReplayExchange } from "../brokers/rabbitmq/rabbitmq-names.ts";
import type { Project } from "../projects/define-project.ts";
import type { MessageFields } from "./configured-failure.ts";

/** The type that an intake gave a failed message when it was first sent; undefined if none has read it there. */
export function findObservedType(
  intakes: Project["intakes"] = [],
  failed: FailedMessage,
  { read }: MessageFields,
): string | undefined {
  const types = intakes.map(({ from, decode }) => {
    const form = decode && jsonFormOf(decode);
    const sent = typeof from === "string" ? undefined : findAddress(from, failed);
    if (form === undefined || sent === undefined) return undefined;
    const field = form.attributes.type;
    if (isAddressField(sent.protocol, field)) return sent.address;
    const [, source, name = ""] = /^(body|header) (.*)$/s.exec(field ?? "") ?? [];
    const own = source && read(source === "body" ? name : { header: name });
    return own ?? form.types?.[0] ?? (source && form.defaultType);
  });
  return types.find(Boolean);
}

/** Where a message was sent before it failed, if an intake reads that address. */
function findAddress(
  from: BrokerAddress,
  { message, origin }: FailedMessage,
): { readonly protocol: string; readonly address: string } | undefined {
  const { exchange, topic, subject, stream } = from;
  if (exchange !== undefined) {
    // The oldest entry has the sender's routing. A replay keeps the routing key, but has an exchange of its own.
    const routings: Routing[] = [...deathsOf(message).toReversed(), springFailure(message) ?? {}];
    const address = routings.find(
      ({ exchange: to = "", routingKey: key }) =>
        (to === exchange || queueOfReplayExchange(to) !== undefined) &&
        key !== undefined &&
        bindingKeysOf(from).some((bound) => matchesAddress("amqp", bound, key)),
    )?.routingKey;
    return address === undefined ? undefined : { protocol: "amqp", address };
  }
  const [protocol, pattern] = topic
    ? ["kafka", topic]
    : subject
      ? ["nats", subject]
      : ["redis", stream];
  return origin !== undefined && pattern !== undefined && matchesAddress(protocol, pattern, origin)
    ? { protocol, address: origin }
    : undefined;
}
