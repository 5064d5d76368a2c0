import { InvalidConfigError } from "../kernel/errors.ts";
import type { Broker } from "./broker.ts";
import type { BrokerAddress } from "./broker-address.ts";

/**
 * Reads other services' backlogs and lists a broker's addresses. It has its own connections, and joins no group, takes
 * no message and creates nothing. Calls must not overlap, and throw the common broker errors.
 */
export interface BrokerMonitor {
  /** @throws {BrokerAddressMissingError} if there is no such queue, or no such group on the inputs' topics */
  count(
    address: string,
    inputs: readonly BrokerAddress[],
  ): Promise<ReceiverCounts | UncountedQueue>;
  /** The names of the queues or groups that the account can see. */
  listConsumers(): Promise<readonly string[]>;
  /** The lasting addresses of services within the broker's `scope`. Queues are listed if they get what an input gets. */
  listAddresses(
    inputs: readonly BrokerAddress[],
    isReceiver: (queue: string) => boolean,
  ): Promise<readonly ListedAddress[]>;
  /** Whether listing needs an API that the project does not name, and that may not exist. */
  readonly isListingOptional: boolean;
  close(): Promise<void>;
}

/** @param group - a consumer group that the account may use; it is never joined */
export type OpenMonitor = (group: string) => BrokerMonitor;

/** The key of a {@link MonitoredBroker}'s method. It is a registered symbol, because a bundler may duplicate this module. */
export const OPEN_MONITOR: unique symbol = Symbol.for("sagascope.openMonitor.1");

export interface MonitoredBroker extends Broker {
  readonly [OPEN_MONITOR]?: OpenMonitor;
}

/** What a broker reports about a queue or consumer group. */
export interface ReceiverCounts {
  /** Messages that have not been acknowledged, or, without `isComplete`, at least those that have not been delivered. */
  readonly backlog: number;
  /** Whether `backlog` includes the messages that consumers hold. */
  readonly isComplete: boolean;
  /** How much older than the request the counts may be. Default 0. */
  readonly ageMs?: number | undefined;
  /** Undefined if the broker cannot tell, as for a Kafka group whose consumers assign themselves partitions. */
  readonly hasConsumers: boolean | undefined;
  /** Undefined if the broker does not count them. */
  readonly consumers?: number | undefined;
  /** Running totals of acknowledged messages, and of `basic.get` requests. Only RabbitMQ's management API has them. */
  readonly acks?: number | undefined;
  readonly polls?: number | undefined;
  /** For each partition, the group's next offset and the partition's end. */
  readonly offsets?: Readonly<Record<string, readonly [next: number, end: number]>> | undefined;
}

/** Why a broker reports no counts. */
export interface ReceiverProblem {
  readonly reason: "missing" | "denied" | "unreachable" | "unsupported";
  readonly detail?: string | undefined;
}
/** A queue that exists, but has no backlog that can be read. */
export interface UncountedQueue {
  readonly uncounted: string;
}

/** A topic, a binding of an exchange, or a queue that gets observed messages. */
export interface ListedAddress {
  readonly kind: "topic" | "binding" | "queue";
  /** For a binding, its exchange. */
  readonly name: string;
  /** A binding's routing key. */
  readonly key?: string | undefined;
  /** A queue that a binding leads to. */
  readonly queue?: string | undefined;
  /** Whether an intake reads it or, for a queue, a receiver names it. */
  readonly isObserved: boolean;
}

/** @throws {InvalidConfigError} unless a broker's `scope` is absent or a list of patterns */
export function checkScope(scope: unknown): void {
  if (scope === undefined) return;
  if (Array.isArray(scope) && scope.every((one) => typeof one === "string" && one !== "")) return;
  throw new InvalidConfigError(
    "scope",
    'must be a list of names, such as ["shop.*", "!shop.audit"]',
  );
}
