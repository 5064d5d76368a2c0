import type { RawMessage } from "../envelope/messages/raw-message.ts";
import type { BrokerCapabilities, BrokerInput, Endpoint } from "./broker.ts";
import type { BrokerAddress } from "./broker-address.ts";
import type { TopicLayout } from "./topic-layout.ts";

/**
 * The transport for one kind of broker; `createBroker` turns it into a `Broker`. A driver moves bytes and knows nothing
 * about envelopes or ordering.
 */
export interface BrokerDriver {
  readonly name: string;
  readonly capabilities: BrokerCapabilities;
  /**
   * Resolves once the broker has stored the message durably.
   *
   * @throws {BrokerUnavailableError} if it cannot be reached or does not answer; any other error: it rejects this message
   */
  publish(message: OutgoingMessage): Promise<void>;
  /** Start consuming a topic until closed, reconnecting automatically. */
  open(topic: string, inflow: Inflow): BrokerSource;
  createTopics(topics: readonly string[]): Promise<void>;
  /** Check the server without side effects. Absent if there is no server. */
  ping?(): Promise<void>;
  /** The names used for a topic on the server, for AsyncAPI bindings. Does not connect. */
  readonly layoutOf?: (topic: string) => TopicLayout;
  /** See `Broker.checkTopic`. */
  readonly checkTopic?: (topic: string) => Promise<void>;
  readonly existing?: ExistingDriver;
  close(): Promise<void>;
}

/** An envelope as bytes. */
export interface OutgoingMessage {
  readonly topic: string;
  readonly id: string;
  readonly subject: string;
  readonly body: Uint8Array;
  readonly contentType: string;
}

/** Where a driver puts what arrives. */
export interface Inflow {
  /** How many more may be pushed now; a driver whose broker limits what is in flight may go beyond by as many. */
  room(): number;
  push(arrivals: readonly Arrival[]): void;
  /** Settles once there may be room, or the source is closed. */
  changed(): Promise<void>;
  /**
   * The broker wants these back. Those that wait are taken out and handed out no more; the others are in somebody's hands, and can still
   * be settled.
   *
   * @returns those that were taken out
   */
  recall(arrivals: readonly Arrival[]): readonly Arrival[];
  /** These went back to the broker with their connection: they come again, and settling them means nothing. */
  lost(arrivals: readonly Arrival[]): void;
  /** The connection works, or does not. */
  worked(): void;
  /** It does not; or the broker, or what is needed here, refuses. It is told once, and tried on. */
  failed(error: unknown): void;
  /** The same for one of several that are brought by themselves: what another of them is refused stays known while this one works. */
  apart(): Pick<Inflow, "worked" | "failed">;
}

/** One message that a broker handed to us. */
export interface Arrival {
  readonly body: Uint8Array;
  readonly headers: Readonly<Record<string, string>>;
  /** What `headers` cannot hold. Called only for a message that is not an acceptable CloudEvent. */
  readonly details?: () => Pick<RawMessage, "rawHeaders" | "properties">;
  /** How often it was handed out before; undefined where the broker does not count. */
  readonly redeliveries: number | undefined;
  /** Gone for good. */
  ack(): Promise<void>;
  /**
   * To be handed out again.
   *
   * @returns `kept` if it stays here, with the broker's new count where there is one; `returned` if the broker brings it again
   */
  requeue(delayMs: number): Promise<Requeued>;
  /** Give it back for others to have at once; as if it had never come, as far as the broker can, unless it was handed out. */
  release(wasHandedOut: boolean): Promise<void>;
}

export type Requeued =
  | { readonly kind: "kept"; readonly redeliveries?: number }
  | { readonly kind: "returned" };

/** A topic being consumed. */
export interface BrokerSource {
  /** After this without renewal the broker hands messages to others; undefined: it asks for none. */
  readonly leaseMs: number | undefined;
  /** Begin the leases of these anew. Absent where the broker asks for none. */
  renew?(arrivals: readonly Arrival[]): Promise<void>;
  /**
   * Resolves once the fetch in flight, if any, has pushed its messages or failed. A source with leases that can hold several
   * messages of a subject needs it to keep their order when they are released.
   */
  fetched?(): Promise<void>;
  /** Whether the broker has nothing more to bring now. */
  isEmpty(): Promise<boolean>;
  /** Bring nothing more; what arrived can still be settled. */
  pause(): Promise<void>;
  /** Let go of everything; what is not settled comes again. */
  close(): Promise<void>;
}

/** How a driver reaches existing addresses. `input` and `output` do not connect, and throw `InvalidConfigError` for a wrong form. */
export interface ExistingDriver {
  input(
    address: BrokerAddress,
    group: string,
  ): Omit<BrokerInput, "subscribe"> & { open(inflow: Inflow): BrokerSource };
  output(address: BrokerAddress): Endpoint & { publish(message: AddressedMessage): Promise<void> };
  /** The addresses that a user who names this topic may have meant. Absent if topics keep their names. */
  namesakes?(topic: string): readonly BrokerAddress[] | Promise<readonly BrokerAddress[]>;
}

/** A message for an existing address. */
export interface AddressedMessage {
  readonly id: string;
  readonly type: string;
  readonly subject: string;
  readonly body: Uint8Array;
  readonly contentType: string | undefined;
  readonly headers: Readonly<Record<string, string>>;
}
