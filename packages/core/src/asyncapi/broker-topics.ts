import type { JsonObject } from "../kernel/json.ts";
import { listOf, partOf } from "../schemas/resolve-schema.ts";
import type { Passage } from "./document-record.ts";

/** The names on a broker through which an intake fills a topic, or a relay forwards it. */
export interface BrokerTopic {
  readonly topic: string;
  /** What an external service does at these names. */
  readonly direction: Passage["direction"];
  /** Queues, streams, exchanges and routing keys, in which `{type}` stands for an event's type. */
  readonly names: readonly string[];
  /** Empty means all. */
  readonly types: readonly string[];
}

/** The intakes and relays that a project's generated document describes. */
export function brokerTopicsOf(document: JsonObject): BrokerTopic[] {
  return Object.values(partOf(document.channels)).flatMap((channel) => {
    const { address, bindings } = partOf(channel);
    return Object.values(partOf(bindings))
      .flatMap((binding) => listOf(partOf(binding)["x-endpoints"]))
      .map((endpoint): BrokerTopic => {
        const { action, addresses, exchange, routingKey, types } = partOf(endpoint);
        return {
          topic: String(address),
          direction: action === "receive" ? "sends" : "receives",
          names: [...listOf(addresses), exchange, routingKey].filter(
            (one) => typeof one === "string",
          ),
          types: listOf(types).map(String),
        };
      });
  });
}

/** An external service's passages, with a copy for each topic that one of them reaches through a broker. */
export function withBrokerTopics(
  passages: readonly Passage[],
  known: readonly BrokerTopic[],
): Passage[] {
  const all = passages.flatMap((passage) => [
    passage,
    ...known.filter((one) => carries(one, passage)).map(({ topic }) => ({ ...passage, topic })),
  ]);
  return [...new Map(all.map((one) => [JSON.stringify(one), one])).values()];
}

function carries({ direction, names, types }: BrokerTopic, passage: Passage): boolean {
  return (
    direction === passage.direction &&
    (types.length === 0 || types.includes(passage.type)) &&
    names.some((name) => name.replaceAll("{type}", () => passage.type) === passage.topic)
  );
}
