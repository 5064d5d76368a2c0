import type { JsonObject, JsonValue } from "../kernel/json.ts";
import { listOf, partOf, resolved } from "../schemas/resolve-schema.ts";
import { bindingNameOf } from "./bindings.ts";
import { describeGroup } from "./broker-channels.ts";
import { formatOf } from "./document-format.ts";
import { ENDPOINT } from "./extensions.ts";
import type { OutlineMessage } from "./outline.ts";

/** Where another service sends a message, or receives it. */
export interface MessageAddress {
  /** What the document's own machine does with the message. */
  readonly direction: OutlineMessage["direction"];
  readonly protocol: string;
  readonly host: string;
  /** What the address is on its server. */
  readonly kind: "path" | "queue" | "routing key" | "topic" | "subject" | "stream";
  /** With the message's type filled in. Null if only the server knows it. */
  readonly address: string | null;
  readonly exchange?: string;
  /** The broker's further settings, and what the remaining parameters of the address mean. */
  readonly notes: readonly string[];
}

type Place = Omit<MessageAddress, "direction">;

const KINDS: Readonly<Record<string, MessageAddress["kind"]>> = {
  amqp: "queue",
  sqs: "queue",
  kafka: "topic",
  nats: "subject",
  redis: "stream",
};

/** The addresses of a message of a project's document, on brokers and over HTTP. */
export function addressesOf(
  document: JsonObject,
  { channel: key, direction, type }: Pick<OutlineMessage, "channel" | "direction" | "type">,
): MessageAddress[] {
  const open = (value: JsonValue | undefined) => partOf(resolved(document, value));
  if (formatOf(document) === 1) return [];
  const channels = partOf(document.channels);
  const onBrokers = Object.values(channels)
    .map(open)
    .filter((channel) => {
      const endpoint = partOf(channel[ENDPOINT]);
      const action = direction === "sends" ? "send" : "receive";
      const hasType = Object.values(partOf(channel.messages)).some(
        (one) => open(one).name === type,
      );
      const isCarried = hasType || endpoint.encoding !== undefined;
      return endpoint.channel === key && endpoint.action === action && isCarried;
    })
    .flatMap((channel) => listOf(channel.servers).map((one) => onBroker(channel, open(one), type)));
  const topic = open(channels[key]);
  const overHttp = listOf(direction === "receives" ? topic.servers : [])
    .map(open)
    .filter(({ protocol }) => /^https?$/i.test(String(protocol)))
    .map(
      ({ protocol, host, pathname = "/" }): Place => ({
        protocol: String(protocol),
        host: String(host),
        kind: "path",
        address: `${String(pathname).replace(/\/$/, "")}/${encodeURIComponent(String(topic.address))}`,
        notes: [],
      }),
    );
  return [...onBrokers, ...overHttp].map((place) => ({ direction, ...place }));
}

function onBroker(channel: JsonObject, server: JsonObject, type: string): Place {
  const { address, parameters, bindings } = channel;
  const protocol = String(server.protocol);
  const { name: exchange } = partOf(partOf(partOf(bindings).amqp).exchange);
  const { type: typeParameter, ...others } = partOf(parameters);
  const isFilled = listOf(partOf(typeParameter).enum).includes(type);
  const notes = Object.entries(isFilled ? others : partOf(parameters)).flatMap(([name, one]) => {
    const { description: meaning } = partOf(one);
    return meaning === undefined ? [] : `{${name}}: ${meaning}`;
  });
  const needsDescription = address === null || partOf(channel[ENDPOINT]).encoding !== undefined;
  const text = typeof address === "string" ? address : null;
  return {
    protocol,
    host: String(server.host),
    kind:
      exchange === undefined ? (KINDS[bindingNameOf(protocol) ?? ""] ?? "topic") : "routing key",
    address: isFilled && text ? text.replaceAll("{type}", () => type) : text,
    ...(exchange !== undefined && { exchange: String(exchange) }),
    notes: [...settingNotes(channel, needsDescription), ...notes],
  };
}

/** The settings that a client would not assume. */
function settingNotes(channel: JsonObject, needsDescription: boolean): string[] {
  const { exchange, queue } = partOf(partOf(channel.bindings).amqp);
  const { vhost = "/" } = partOf(exchange ?? queue);
  const {
    database = 0,
    field,
    stream,
    domain,
    account,
    region,
    messageGroup,
  } = partOf(channel[ENDPOINT]);
  const described = needsDescription
    ? [String(channel.description)]
    : [
        stream !== undefined && `Stream '${stream}'.`,
        field !== undefined && `Field '${field}'.`,
        describeGroup(messageGroup),
      ];
  return [
    vhost !== "/" && `Virtual host '${vhost}'.`,
    database !== 0 && `Database ${database}.`,
    domain !== undefined && `JetStream domain '${domain}'.`,
    account !== undefined && `Account ${account}.`,
    region !== undefined && `Region ${region}.`,
    ...described,
  ].filter((note) => typeof note === "string");
}

/** An address as one sentence. */
export function describeAddress(one: MessageAddress): string {
  const { direction, protocol, host, kind, address, exchange, notes } = one;
  const place = [
    exchange !== undefined && `exchange '${exchange}',`,
    address !== null && `${kind} '${address}' on`,
    `${protocol}://${host}.`,
  ];
  const verb = direction === "sends" ? "Receive it at" : "Send it to";
  return [verb, ...place, ...notes].filter(Boolean).join(" ");
}
