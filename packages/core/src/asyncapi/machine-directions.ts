import type { Chart } from "../charts/chart.ts";
import { consumedEventsOf } from "../charts/consumed-events.ts";
import { publicationsOf } from "../charts/publications.ts";
import { START_EVENT } from "../envelope/event-names.ts";
import { acceptsEvent } from "../sagas/accepts-event.ts";
import { requestsOf } from "../sagas/chart-requests.ts";
import type { AsyncapiOptions, InboundRoute } from "./asyncapi-options.ts";
import { type DeclaredSchemas, declaredSchemas } from "./declared-schemas.ts";
import {
  commandMessage,
  firstOfEachType,
  type Message,
  messagesByKey,
  publicationMessage,
  routedMessage,
  withRequest,
  withRequestAttributes,
  withStepFailure,
} from "./message.ts";
import { assignMessageKeys, sanitiseKey } from "./message-keys.ts";

/** A machine's messages on one topic, in one direction. */
export interface Direction {
  readonly channel: string;
  readonly operation: string;
  readonly action: "receive" | "send";
  /** The topic's name; null means unknown, as in AsyncAPI 3.0. */
  readonly address: string | null;
  readonly description: string;
  readonly messages: ReadonlyMap<string, Message>;
}

/** The messages that a machine receives and sends, one entry per topic and direction. Empty entries are omitted. */
export function machineDirections(chart: Chart, options: AsyncapiOptions): Direction[] {
  const schemas = declaredSchemas(chart, options.schemas);
  const publications = firstOfEachType(publicationsOf(chart)).map((spec) =>
    withRequest(
      withRequestAttributes(withStepFailure(publicationMessage(spec, schemas), chart), chart),
      spec.type,
      requestsOf(chart),
    ),
  );
  const outbound: Direction = {
    channel: "outbound",
    operation: `publish_${sanitiseKey(chart.id)}`,
    action: "send",
    address: options.outboundTopic ?? "events",
    description: `Integration events published by ${chart.id}.`,
    messages: commandsFirst(messagesByKey("publish", publications)),
  };
  const inbound = inboundOf(chart, options, schemas);
  return [...inbound, outbound].filter(({ messages }) => messages.size > 0);
}

/** Put the commands of a saga's requests, which another service must handle, before its progress events. */
function commandsFirst(messages: ReadonlyMap<string, Message>): ReadonlyMap<string, Message> {
  const commands = [...messages].filter(([, { replies }]) => replies !== undefined);
  return new Map([...commands, ...messages]);
}

function inboundOf(
  chart: Chart,
  { routes, inboundTopic }: AsyncapiOptions,
  schemas: DeclaredSchemas,
): Direction[] {
  if (routes !== undefined) return routedInbound(chart, routes, schemas);
  const messages = receivedEventsOf(chart).map((event) => commandMessage(chart, event, schemas));
  return [inbound(chart, "", inboundTopic ?? chart.id, messagesByKey("consume", messages))];
}

/** The chart's events, after its start if the chart declares a schema for that. */
function receivedEventsOf(chart: Chart): readonly string[] {
  const hasInputSchema = START_EVENT in declaredSchemas(chart);
  return [...(hasInputSchema ? [START_EVENT] : []), ...consumedEventsOf(chart)];
}

/** One channel per topic, plus one without an address for unrouted events. */
function routedInbound(
  chart: Chart,
  routes: readonly InboundRoute[],
  schemas: DeclaredSchemas,
): Direction[] {
  const events = receivedEventsOf(chart);
  const taken = routes.filter(({ event }) => acceptsEvent(chart, event));
  const lone = events
    .filter((event) => !taken.some((route) => route.event === event))
    .map((event) => commandMessage(chart, event, schemas))
    .map((message) => ({ ...message, name: message.type }));
  const routed = taken.map((route) =>
    withRequest(routedMessage(route, schemas), route.event, requestsOf(chart)),
  );
  const byKey = messagesByKey("consume", firstOfEachType([...routed, ...lone]));
  const only = (types: readonly string[]) =>
    new Map([...byKey].filter(([, { type }]) => types.includes(type)));
  const topics = [...new Set(taken.map(({ topic }) => topic))];
  const keys = assignMessageKeys(topics);
  const typesOn = (topic: string) =>
    taken.filter((route) => route.topic === topic).map(({ type }) => type);
  const unrouted = inbound(chart, "_unrouted", null, only(lone.map(({ type }) => type)));
  return [
    ...topics.map((topic, at) =>
      inbound(chart, topics.length === 1 ? "" : `_${keys[at]}`, topic, only(typesOn(topic))),
    ),
    {
      ...unrouted,
      description: `Events that ${chart.id} handles but that no route delivers to it.`,
    },
  ];
}

function inbound(
  chart: Chart,
  suffix: string,
  address: string | null,
  messages: ReadonlyMap<string, Message>,
): Direction {
  return {
    channel: `inbound${suffix}`,
    operation: `consume_${sanitiseKey(chart.id)}${suffix}`,
    action: "receive",
    address,
    description: `Commands consumed by ${chart.id}.`,
    messages,
  };
}
