import type { Sample, Sampling } from "@sagascope/core/internal";

/** What was read from a broker. */
export interface Survey {
  readonly broker: "rabbitmq" | "kafka";
  /** The exchanges or topics that can be observed. */
  readonly addresses: readonly Address[];
  readonly samples: readonly Sample[];
  /** The services' queues or consumer groups. */
  readonly consumers: readonly Consumer[];
  readonly deadLetterQueues: readonly DeadLetterQueue[];
  readonly unobserved: readonly Unobserved[];
  /** RabbitMQ's management API without credentials, unless it is at the usual address. */
  readonly management?: string | undefined;
}

export interface SurveyOptions {
  readonly url: string;
  /** The patterns of `--topics`. */
  readonly scope?: readonly string[] | undefined;
  readonly signal: AbortSignal;
  /** Called once reading can begin, unless there is nothing to read. */
  start(addresses: number): Sampling;
  note(text: string): void;
}

export interface Address {
  readonly name: string;
  /** Only for an exchange: the keys of its existing bindings. */
  readonly routingKeys?: readonly string[];
  /** Those of the keys that bind only temporary queues, and so may name a customer. */
  readonly temporaryKeys?: readonly string[];
  /** The `routingKeys` that lead only to a delay queue, or belong to a retry exchange. */
  readonly retryKeys?: readonly string[];
  readonly isFanout?: boolean;
  /** Whether another exchange is bound to it as a source, so that it also carries that one's messages. */
  readonly getsForwarded?: boolean;
}

export interface Consumer {
  /** The name of its queue or consumer group. */
  readonly name: string;
  receives(sample: Sample): boolean;
}

/** A dead-letter queue or topic that can be imported without removing a message. */
export interface DeadLetterQueue {
  /** The queue or consumer group whose failures it holds, or else its own name. */
  readonly name: string;
  readonly queue: string;
  readonly copy?: { readonly exchange: string; readonly routingKeys: readonly string[] };
  /** Set if it does not exist, but MassTransit would create it at the first fault. */
  readonly optional?: boolean;
  /** Whether this message would end up in the queue if its consumer failed. */
  covers(sample: Sample): boolean;
}

export interface Unobserved {
  readonly kind: "queue" | "exchange" | "topic" | "consumer group";
  readonly name: string;
  readonly reason: string;
}
