/** A header's value in the type that the broker's client reports. Tables and arrays occur on AMQP. */
export type HeaderValue =
  | string
  | number
  | bigint
  | boolean
  | null
  | Uint8Array
  | readonly HeaderValue[]
  | { readonly [name: string]: HeaderValue };

/** Names and values in their original order. A name may repeat. */
export type RawHeaders = readonly (readonly [name: string, value: HeaderValue])[];

/** A broker's message as it arrived, whatever its format. */
export interface RawMessage {
  readonly body: Uint8Array;
  /** The headers that have a text form, by name; `content-type` is among them on every broker. */
  readonly headers: Readonly<Record<string, string>>;
  /** All headers, message attributes or stream fields, with their types. */
  readonly rawHeaders: RawHeaders;
  /** Broker metadata: AMQP properties, a Kafka key and offset, an SQS message group. */
  readonly properties: Readonly<Record<string, HeaderValue | undefined>>;
}
