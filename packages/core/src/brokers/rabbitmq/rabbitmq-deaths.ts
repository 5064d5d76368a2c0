import type { RawMessage } from "../../envelope/messages/raw-message.ts";
import { valueAt } from "../../kernel/json-pointer.ts";
import { countOf, plainValue, textOf, timeOf } from "../raw-headers.ts";

/** How a message was addressed. The exchange `""` is the default exchange. Either field may be unknown. */
export interface Routing {
  readonly exchange?: string;
  readonly routingKey?: string;
}

/** An entry of `x-death`, with the routing by which the message had reached the queue. */
export interface Death extends Routing {
  readonly queue: string;
  readonly reason: string;
  readonly count?: number;
  readonly time?: Date;
}

/** The queues that dead-lettered a message, most recent first. */
export function deathsOf(message: RawMessage): readonly Death[] {
  const entries = headerValue(message, "x-death");
  return (Array.isArray(entries) ? entries : []).flatMap((entry: unknown): Death[] => {
    const queue = textOf(valueAt(entry, "/queue"));
    if (queue === undefined) return [];
    return [
      {
        queue,
        reason: textOf(valueAt(entry, "/reason")) ?? "",
        count: countOf(valueAt(entry, "/count")),
        time: timeOf(Number(textOf(valueAt(entry, "/time"))) * 1_000),
        exchange: shortString(valueAt(entry, "/exchange")),
        routingKey: shortString(valueAt(entry, "/routing-keys/0")),
      },
    ];
  });
}

/** Whether the queue delivered the message to a consumer. A delay queue never does: messages only expire in it. */
export function wasDelivered({ reason }: { readonly reason?: string }): boolean {
  return reason === "rejected" || reason === "delivery_limit";
}

/** A header's value without its AMQP type wrapper; null if the header is absent. */
export function headerValue({ rawHeaders }: RawMessage, name: string): unknown {
  return plainValue(rawHeaders.find(([found]) => found === name)?.[1]);
}

/** The value as a routing key or exchange name; undefined if AMQP cannot carry it. The empty string is valid. */
export function shortString(value: unknown): string | undefined {
  const text = value === "" ? value : textOf(value);
  return text !== undefined && Buffer.byteLength(text) <= 255 ? text : undefined;
}
