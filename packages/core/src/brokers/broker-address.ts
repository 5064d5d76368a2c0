import { InvalidConfigError } from "../kernel/errors.ts";

/**
 * A queue, exchange, stream, subject or topic that exists already, under its own name. It is never created.
 *
 * | Broker | Input | Output |
 * |---|---|---|
 * | RabbitMQ | `queue`, or `exchange` and `routingKeys` or `routingKey` | `queue`, or `exchange` and `routingKey` |
 * | NATS | `stream`, optionally `subject` | `subject`; also `stream` if the server maps the subject |
 * | Redis | `stream`, optionally `field` | the same |
 * | Kafka | `topic` | the same |
 * | SQS | `queue` | the same |
 */
export interface BrokerAddress {
  /** The name of a RabbitMQ queue, or the name, URL or ARN of an SQS queue. */
  readonly queue?: string;
  /** The name of a RabbitMQ exchange. */
  readonly exchange?: string;
  /**
   * For an input, the binding key. For an output, the routing key, in which `{type}` and `{subject}` are replaced with
   * each event's type and subject.
   */
  readonly routingKey?: string;
  /** The binding keys of an input. They share one queue, which is kept when the list changes. */
  readonly routingKeys?: readonly string[];
  /** Allows an input's key `#`, which switches off an exchange's alternate exchange unless another queue is bound the same way. */
  readonly catchAll?: boolean;
  /** The name of a NATS or Redis stream. */
  readonly stream?: string;
  /**
   * For an input, the NATS subject filter. For an output, the NATS subject, in which `{type}` and `{subject}` are
   * replaced with each event's type and subject.
   */
  readonly subject?: string;
  /** The name of a Kafka topic. */
  readonly topic?: string;
  /** The field of a Redis entry that holds the body; default `event`. By default, an input also accepts `ce`. */
  readonly field?: string;
  /** The consumer group, or NATS durable consumer, of an input; default `sagascope.<project>.<topic>`. */
  readonly group?: string;
  /**
   * Where an input's new consumer group starts on Redis, Kafka or NATS. Required if the stream already has messages,
   * unless its topic is only observed.
   */
  readonly startAt?: GroupStart;
  /**
   * Whether no other service needs this input's messages. Must be true to observe a queue, or to read a NATS work
   * queue.
   */
  readonly dedicated?: boolean;
  /** Whether publishing fails if the exchange routes the event to no queue; default true. */
  readonly mandatory?: boolean;
}

/** `earliest` reads the messages that a stream already has, and `latest` skips them. */
export type GroupStart = "earliest" | "latest";

type Key = keyof BrokerAddress;

/** One way to write an address: its required keys, then its optional ones. */
export type AddressForm = readonly [required: readonly Key[], optional?: readonly Key[]];

const NAMING = ["queue", "exchange", "routingKey", "stream", "subject", "topic"] as const;
const FLAGS: readonly string[] = ["catchAll", "dedicated", "mandatory"];

/**
 * Format an address for display: `exchange 'shop', routingKey 'order.*'`. `routingKeys` are left out, because dead letters
 * find their intake by this name, also after its keys have changed.
 */
export function addressName(address: BrokerAddress): string {
  return NAMING.flatMap((key) =>
    address[key] === undefined ? [] : [`${key} '${address[key]}'`],
  ).join(", ");
}

/** The keys with which an input binds its queue to its exchange. */
export function bindingKeysOf({ routingKey, routingKeys = [] }: BrokerAddress): readonly string[] {
  return routingKey === undefined ? [...new Set(routingKeys)] : [routingKey];
}

/** @throws {InvalidConfigError} unless the address has one of the broker's forms */
export function checkAddress(
  broker: string,
  address: BrokerAddress,
  forms: readonly AddressForm[],
): void {
  const entries = Object.entries(address).filter(([, value]) => value !== undefined);
  const keys = entries.map(([key]) => key as Key);
  const fits = ([required, optional = []]: AddressForm) =>
    required.every((key) => keys.includes(key)) &&
    keys.every((key) => required.includes(key) || optional.includes(key));
  if (!forms.some(fits)) {
    const written = forms.map(
      ([required, optional = []]) =>
        `{ ${[...required, ...optional.map((key) => `${key}?`)].join(", ")} }`,
    );
    const problem = `on ${broker} must be ${written.join(" or ")}, got { ${keys.join(", ")} }`;
    throw new InvalidConfigError("address", problem);
  }
  for (const [key, value] of entries) {
    if (key === "routingKeys") continue; // checked by the RabbitMQ driver
    if (key === "startAt" && value !== "earliest" && value !== "latest")
      throw new InvalidConfigError(key, "must be 'earliest' or 'latest'");
    const isFlag = FLAGS.includes(key);
    const isText = typeof value === "string" && (value !== "" || key === "routingKey");
    if (isFlag ? typeof value === "boolean" : isText) continue;
    throw new InvalidConfigError(key, `must be ${isFlag ? "true or false" : "a non-empty string"}`);
  }
}

/** Replace `{type}` and `{subject}` in a routing key or subject. */
export function fillTemplate(
  template: string,
  values: { readonly type: string; readonly subject: string },
): string {
  return template.replace(/\{(type|subject)\}/g, (_, name: "type" | "subject") => values[name]);
}
