import type { JsonObject, JsonValue } from "../kernel/json.ts";
import { listOf, partOf } from "../schemas/resolve-schema.ts";
import type { Passage } from "./document-record.ts";

/** The names on a broker through which an intake fills a topic, or a relay forwards it. */
export interface BrokerTopic {
  readonly topic: string;
  readonly protocol: string;
  /** What an external service does at these names. */
  readonly direction: Passage["direction"];
  /** Queues, streams, exchanges and routing keys, in which `{type}` stands for an event's type. */
  readonly names: readonly string[];
  readonly exchange: string | undefined;
  /** Empty means all. */
  readonly types: readonly string[];
  /** Where a plain JSON message has its type: `property routingKey`, `header type` or `body /type`. */
  readonly typeField: string | undefined;
}

/** The intakes and relays that a project's generated document describes. */
export function brokerTopicsOf(document: JsonObject): BrokerTopic[] {
  return Object.values(partOf(document.channels)).flatMap((channel) => {
    const { address, bindings } = partOf(channel);
    return Object.entries(partOf(bindings)).flatMap(([protocol, binding]) =>
      listOf(partOf(binding)["x-endpoints"]).map((endpoint): BrokerTopic => {
        const { action, addresses, exchange, routingKey, types, attributes } = partOf(endpoint);
        return {
          topic: String(address),
          protocol,
          direction: action === "receive" ? "sends" : "receives",
          names: [...listOf(addresses), exchange, routingKey].flatMap((one) => textOf(one) ?? []),
          exchange: textOf(exchange),
          types: listOf(types).map(String),
          typeField: textOf(partOf(attributes).type),
        };
      }),
    );
  });
}

function textOf(value: JsonValue | undefined): string | undefined {
  return typeof value === "string" ? value : undefined;
}
