import type { TopicLayout } from "../brokers/topic-layout.ts";
import type { JsonObject } from "../kernel/json.ts";

/** Versions of the AsyncAPI specification that documents may follow. */
export const ASYNCAPI_VERSIONS = ["3.0.0", "3.1.0"] as const;
/** One of {@link ASYNCAPI_VERSIONS}. */
export type AsyncapiVersion = (typeof ASYNCAPI_VERSIONS)[number];
/** The default AsyncAPI version, chosen because most tools support it. */
export const ASYNCAPI_VERSION: AsyncapiVersion = "3.0.0";

/** An AsyncAPI server object, with at least `host` and `protocol`. */
export interface AsyncapiServer extends JsonObject {
  readonly host: string;
  readonly protocol: string;
}

/** A route: envelopes of `type` on `topic` reach the chart as `event`. */
export interface InboundRoute {
  readonly topic: string;
  readonly type: string;
  readonly event: string;
}

/** The broker address from which an intake receives a topic, or to which a relay sends it. */
export type BrokerEndpoint = TopicLayout & {
  readonly topic: string;
  readonly action: "receive" | "send";
  /** The event types that the endpoint carries; default all. */
  readonly types?: readonly string[];
  /** The name of the endpoint's server, unless the project declares a server for the protocol. */
  readonly server?: string;
  /** An existing RabbitMQ exchange. */
  readonly exchange?: string;
  readonly routingKey?: string;
  /** Set if messages are plain JSON: the event's data without its envelope. */
  readonly contentType?: "application/json";
  /** For plain JSON messages: where each event attribute is located, and which headers carry attributes. */
  readonly attributes?: Readonly<Record<string, string>>;
  readonly headers?: readonly string[];
  /** For plain JSON messages: the text that is put before their subject, and their type if they name none. */
  readonly subjectPrefix?: string;
  readonly defaultType?: string;
  /** The name of the feed that writes here. Its addresses are its partitions. */
  readonly feed?: string;
  /** Set if an application function maps the messages, in which case their format is unknown. */
  readonly encoding?: "custom";
};

/** Options common to machine and system documents. */
export interface DocumentOptions {
  /** Default: {@link ASYNCAPI_VERSION}. */
  readonly version?: AsyncapiVersion;
  /** Brokers by name. */
  readonly servers?: Readonly<Record<string, AsyncapiServer>>;
  /** Whether channels, operations and messages include bindings for the servers' protocols. Default: false. */
  readonly withBindings?: boolean;
  /** The broker endpoints, which supply the names in bindings. A topic without an endpoint is not on a broker. */
  readonly endpoints?: readonly BrokerEndpoint[];
  /** JSON Schemas of the data by envelope type. They take precedence over a chart's own `meta.schemas`. */
  readonly schemas?: Readonly<Record<string, JsonObject>>;
  /** The document's description. */
  readonly description?: string;
}

/** Options for a machine's document. */
export interface AsyncapiOptions extends DocumentOptions {
  /** Shorthand for an entry named `default` in `servers`. */
  readonly server?: AsyncapiServer;
  /** The topic that commands arrive on. Default: the machine id. */
  readonly inboundTopic?: string;
  /**
   * The routes that deliver the machine's events. If set, there is one inbound channel per topic, messages use the
   * routes' types, and unrouted events are listed on a channel without an address.
   */
  readonly routes?: readonly InboundRoute[];
  /** The topic that the machine publishes to. Default: `events`. */
  readonly outboundTopic?: string;
  /** Default: `<machine> events`. */
  readonly title?: string;
}
