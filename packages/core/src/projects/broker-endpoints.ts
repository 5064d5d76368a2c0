import type { AsyncapiServer, BrokerEndpoint } from "../asyncapi/asyncapi-options.ts";
import { bindingNameOf } from "../asyncapi/bindings.ts";
import { brokerServer } from "../asyncapi/generated-servers.ts";
import { unusedName } from "../asyncapi/message-keys.ts";
import type { Broker, DecodeMessage, EncodeMessage } from "../brokers/broker.ts";
import { type BrokerAddress, bindingKeysOf } from "../brokers/broker-address.ts";
import { jsonFormOf } from "../brokers/json-mapping.ts";
import { natsLayoutOf, type TopicLayout } from "../brokers/topic-layout.ts";
import type { Project } from "./define-project.ts";
import { findFeedLayout } from "./feed-layout.ts";
import { inputOf, intakeTopic, isBrokerPublish } from "./intake.ts";

type Used = BrokerEndpoint & { readonly broker: Pick<Broker, "server"> };

/**
 * The broker endpoints of a project's intakes, relays and feeds, and their AsyncAPI servers. The servers are the declared
 * ones, plus one for each broker whose protocol matches no declared server.
 */
export function brokerEndpointsOf(
  project: Project,
  isWanted: (endpoint: BrokerEndpoint) => boolean = () => true,
): {
  readonly endpoints: readonly BrokerEndpoint[];
  readonly servers: Readonly<Record<string, AsyncapiServer>>;
} {
  const declared = project.documents?.servers ?? {};
  const protocols = Object.values(declared).map(({ protocol }) => bindingNameOf(protocol));
  const servers = { ...declared };
  const names = new Map<Used["broker"], string>();
  const endpoints = [...received(project), ...sent(project), ...fed(project)]
    .filter(isWanted)
    .map(({ broker, ...endpoint }): BrokerEndpoint => {
      if (protocols.includes(endpoint.protocol)) return endpoint;
      const server = names.get(broker) ?? unusedName(endpoint.protocol, Object.keys(servers));
      names.set(broker, server);
      servers[server] = brokerServer(
        broker.server?.protocol ?? endpoint.protocol,
        broker.server?.host,
      );
      return { ...endpoint, server };
    });
  return { endpoints, servers };
}

function received({ name, intakes = [] }: Project): Used[] {
  return intakes.flatMap((intake): Used[] => {
    const { broker, from, decode } = intake;
    const layout =
      typeof from === "string"
        ? broker.layoutOf?.(from)
        : existingLayout(broker, from, inputOf(name, { ...intake, from }).layout);
    const topic = intakeTopic(intake);
    if (layout === undefined) return [];
    const endpoint: Used = { broker, action: "receive", topic, ...layout, ...encodingOf(decode) };
    if (typeof from === "string" || from.routingKeys === undefined) return [endpoint];
    return bindingKeysOf(from).map((routingKey) => ({ ...endpoint, routingKey }));
  });
}

function sent({ relays = [] }: Project): Used[] {
  return relays.flatMap(({ publish, topic, types }): Used[] => {
    if (!isBrokerPublish(publish)) return [];
    const { broker, to = topic, existing } = publish;
    const layout =
      existing === undefined
        ? broker.layoutOf?.(to)
        : existingLayout(broker, existing.address, existing.output.layout);
    const more = { ...encodingOf(existing?.encode), ...(types && { types }) };
    return layout ? [{ broker, action: "send", topic, ...layout, ...more }] : [];
  });
}

function fed({ feeds = [] }: Project): Used[] {
  return feeds.flatMap((definition): Used[] => {
    const { name: feed, topic, types } = definition;
    const { server, layout } = findFeedLayout(definition) ?? {};
    const more = { feed, ...(types && { types }) };
    return layout ? [{ broker: { server }, action: "send", topic, ...layout, ...more }] : [];
  });
}

/**
 * The layout of an existing broker address. An exchange is taken from the address, as is a NATS subject if
 * the driver reports no layout.
 */
function existingLayout(
  { server }: Broker,
  address: BrokerAddress,
  layout: TopicLayout | undefined,
): (TopicLayout & Pick<BrokerEndpoint, "exchange" | "routingKey">) | undefined {
  const { exchange, routingKey = "" } = address;
  if (exchange !== undefined)
    return { protocol: "amqp", addresses: [], ...layout, exchange, routingKey };
  if (layout !== undefined || bindingNameOf(server?.protocol ?? "") !== "nats") return layout;
  return natsLayoutOf(address);
}

function encodingOf(
  codec: DecodeMessage<"skip"> | EncodeMessage | undefined,
): Partial<BrokerEndpoint> {
  if (codec === undefined) return {};
  const form = jsonFormOf(codec);
  return form === undefined ? { encoding: "custom" } : { contentType: "application/json", ...form };
}
