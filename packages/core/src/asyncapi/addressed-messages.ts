import type { JsonObject, JsonValue } from "../kernel/json.ts";
import { unescapePointerName } from "../kernel/json-pointer.ts";
import { flattened, listOf, partOf, resolved } from "../schemas/resolve-schema.ts";
import type { Passage } from "./document-record.ts";
import { outlineOf } from "./outline.ts";

/** A message of an imported document, with the place on a broker where it is sent or received. */
export interface AddressedMessage extends Pick<Passage, "type" | "direction"> {
  /** As in its `OutlineMessage`. */
  readonly key: string;
  readonly address: string;
  /** The address for each value of its parameters. A parameter without `enum` stays in braces. */
  readonly addresses: readonly string[];
  readonly exchange: string | undefined;
  /** Whether its exchange ignores routing keys. */
  readonly isFanout: boolean;
  /** Whether its address is a RabbitMQ queue, and so no routing key. */
  readonly isQueue: boolean;
  /** The only value that its schemas allow in a field, such as `header type` or `body /type`. */
  constantAt(field: string | undefined): string | undefined;
}

const ADDRESSES_MAX = 100;

/** A message whose channel has no address. AsyncAPI 3 takes that as unknown, and the channel's key as a mere id. */
export interface UnaddressedMessage extends Pick<AddressedMessage, "key" | "type" | "direction"> {
  readonly address: null;
  readonly channel: string;
}

export function addressedMessagesOf(
  document: JsonObject,
): (AddressedMessage | UnaddressedMessage)[] {
  const { channels, messages } = outlineOf(document);
  const bindingsOf = new Map(channels.map(({ key, bindings }) => [key, bindings]));
  return messages.map(({ key, type, direction, topic: written, channel, payload, headers }) => {
    const { amqp, kafka } = bindingsOf.get(channel) ?? {};
    const { name, type: kind } = partOf(partOf(amqp).exchange);
    const { topic } = partOf(kafka);
    const address = written ?? (typeof topic === "string" ? topic : null);
    if (address === null) return { key, type, direction, address, channel };
    const { parameters } = partOf(resolved(document, partOf(document.channels)[channel]));
    return {
      key,
      type,
      direction,
      address,
      addresses: filled(document, typeof topic === "string" ? topic : address, partOf(parameters)),
      exchange: typeof name === "string" && name !== "" ? name : undefined,
      isFanout: kind === "fanout",
      isQueue: partOf(amqp).is === "queue",
      constantAt(field = "") {
        const [, source, name = ""] = /^(body|header) (.*)$/s.exec(field) ?? [];
        if (source === "header") return constantOf(document, headers, [name]);
        return (
          source && constantOf(document, payload, name.split("/").slice(1).map(unescapePointerName))
        );
      },
    };
  });
}

function filled(document: JsonObject, address: string, parameters: JsonObject): readonly string[] {
  return Object.entries(parameters).reduce(
    (addresses, [name, parameter]) => {
      const values = listOf(partOf(resolved(document, parameter)).enum).map(String);
      if (values.length === 0 || values.length * addresses.length > ADDRESSES_MAX) return addresses;
      return addresses.flatMap((one) => values.map((to) => one.replaceAll(`{${name}}`, () => to)));
    },
    [address],
  );
}

function constantOf(
  document: JsonObject,
  schema: JsonValue | undefined,
  path: readonly string[],
): string | undefined {
  const field = path.reduce(
    (outer, name) => flattened(document, partOf(outer.properties)[name]),
    flattened(document, schema),
  );
  const [value, ...others] = field.const === undefined ? listOf(field.enum) : [field.const];
  return typeof value === "string" && others.length === 0 ? value : undefined;
}
