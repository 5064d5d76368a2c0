import type { JsonObject } from "../kernel/json.ts";
import type { BrokerEndpoint } from "./asyncapi-options.ts";
import { locationOf } from "./instance-keys.ts";

/** A channel's `address` and `parameters`. */
export type AddressTemplate = { readonly address: string | null; readonly parameters?: JsonObject };

/** Braces, which AsyncAPI reads as a parameter, and the words that are wildcards on RabbitMQ or NATS. */
const SPECIAL = /\{[^{}]*\}|(?<=^|\.)[*#>](?=\.|$)/g;

/**
 * The address at which a client of the broker sends to an intake, or receives from a relay. It is null for a NATS
 * stream without a filter, whose subjects only the server knows.
 *
 * @param types - the event types that pass through the endpoint
 */
export function addressTemplateOf(
  endpoint: BrokerEndpoint,
  types: readonly string[],
): AddressTemplate {
  const { protocol, action, addresses, routingKey } = endpoint;
  if (routingKey === undefined && addresses.length > 1)
    return endpoint.feed === undefined
      ? shardedTemplate(addresses)
      : partitionedTemplate(addresses);
  const given = routingKey ?? addresses[0] ?? ">";
  if (protocol === "nats" && given === ">") return { address: null };
  const isPattern = routingKey !== undefined || protocol === "nats";
  const parameters: Record<string, JsonObject> = {};
  const address = given.replace(SPECIAL, (part) => {
    const isBraced = part.startsWith("{");
    if (!isBraced && !(isPattern && action === "receive")) return part;
    const isFilled = isPattern && action === "send" && /^\{(type|subject)\}$/.test(part);
    const name = isFilled ? part.slice(1, -1) : `part${Object.keys(parameters).length + 1}`;
    if (isFilled) parameters[name] = eventParameter(endpoint, name, types);
    else if (isBraced) parameters[name] = { enum: [part], default: part };
    else parameters[name] = { description: `Any word; it matches '${part}'.`, default: "any" };
    return `{${name}}`;
  });
  return { address, ...(Object.keys(parameters).length > 0 && { parameters }) };
}

function eventParameter(
  { protocol, contentType, encoding }: BrokerEndpoint,
  name: string,
  types: readonly string[],
): JsonObject {
  const isNats = protocol === "nats";
  const replaced = name === "type" ? "'*', '>' and spaces" : "'.', '*', '>' and spaces";
  const values = types.map((type) => (isNats ? type.replace(/[*>\s]/g, "_") : type));
  return {
    description: `The event's ${name}${isNats ? `, with ${replaced} replaced by '_'` : ""}.`,
    ...(name === "type" && values.length > 0 && { enum: [...new Set(values)] }),
    ...((contentType ?? encoding) === undefined && { location: locationOf(name) }),
  };
}

/** Every adapter ends a shard's address with its number. The addresses of one that does not are in `x-endpoints`. */
function shardedTemplate(addresses: readonly string[]): AddressTemplate {
  const prefix = addresses[0]?.slice(0, -1) ?? "";
  if (addresses.some((one, shard) => one !== `${prefix}${shard}`) || /[{}]/.test(prefix))
    return { address: null };
  const shard = {
    description: `The 32-bit FNV-1a hash of the subject in UTF-8, modulo ${addresses.length}. A consumer reads every shard.`,
    enum: addresses.map((_, number) => String(number)),
  };
  return { address: `${prefix}{shard}`, parameters: { shard } };
}

/** A feed's streams end with `<partition>/<partitions>`. */
function partitionedTemplate(addresses: readonly string[]): AddressTemplate {
  const suffix = `/${addresses.length}`;
  const { address } = shardedTemplate(addresses.map((one) => one.slice(0, -suffix.length)));
  if (address === null) return { address };
  const partition = {
    description:
      "All events of one subject are in one partition. A consumer reads every partition.",
    enum: addresses.map((_, number) => String(number)),
  };
  return { address: address.replace("{shard}", `{partition}${suffix}`), parameters: { partition } };
}
