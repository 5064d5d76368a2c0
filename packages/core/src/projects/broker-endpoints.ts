import type { AsyncapiServer, BrokerEndpoint } from "../asyncapi/asyncapi-options.ts";
import { bindingNameOf } from "../asyncapi/bindings.ts";
import { brokerServer } from "../asyncapi/generated-servers.ts";
import { unusedName } from "../asyncapi/message-keys.ts";
import type { Broker, DecodeMessage, EncodeMessage } from "../brokers/broker.ts";
import type { BrokerAddress } from "../brokers/broker-address.ts";
import { jsonFormOf } from "../brokers/json-mapping.ts";
import type { TopicLayout } from "../brokers/topic-layout.ts";
import type { Project } from "./define-project.ts";
import { inputOf, intakeTopic, isBrokerPublish } from "./intake.ts";

type Used = BrokerEndpoint & { readonly broker: Broker };

/**
 * The broker endpoints of a project's intakes and relays, and their AsyncAPI servers. The servers are the declared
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
  const names = new Map<Broker, string>();
  const endpoints = [...received(project), ...sent(project)]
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
    return layout ? [{ broker, action: "receive", topic, ...layout, ...encodingOf(decode) }] : [];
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

/**
 * The layout of an existing broker address. Drivers report the layout of the queues, topics and streams that they use;
 * for exchanges and NATS subjects it is derived from the address.
 */
function existingLayout(
  { server }: Broker,
  { exchange, routingKey = "", stream, subject }: BrokerAddress,
  layout: TopicLayout | undefined,
): (TopicLayout & Pick<BrokerEndpoint, "exchange" | "routingKey">) | undefined {
  if (exchange !== undefined)
    return { protocol: "amqp", addresses: [], ...layout, exchange, routingKey };
  if (layout !== undefined || bindingNameOf(server?.protocol ?? "") !== "nats") return layout;
  return { protocol: "nats", addresses: [subject ?? ">"], ...(stream && { stream }) };
}

function encodingOf(
  codec: DecodeMessage<"skip"> | EncodeMessage | undefined,
): Partial<BrokerEndpoint> {
  if (codec === undefined) return {};
  const form = jsonFormOf(codec);
  return form === undefined ? { encoding: "custom" } : { contentType: "application/json", ...form };
}
