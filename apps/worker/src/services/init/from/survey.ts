import type { Sample } from "@sagascope/core/internal";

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
}

export interface Address {
  readonly name: string;
  /** Only for an exchange: the keys of its existing bindings. */
  readonly routingKeys?: readonly string[];
  /** Whether another exchange is bound to it as a source, so that it also carries that one's messages. */
  readonly getsForwarded?: boolean;
}

export interface Consumer {
  readonly name: string;
  receives(sample: Sample): boolean;
}

/** A dead-letter queue or topic that can be imported without removing a message. */
export interface DeadLetterQueue {
  /** The queue whose failures it holds, or on Kafka its own name. */
  readonly name: string;
  readonly queue: string;
  readonly copy?: { readonly exchange: string; readonly routingKeys: readonly string[] };
  /** Whether this message would end up in the queue if its consumer failed. */
  covers(sample: Sample): boolean;
}

export interface Unobserved {
  readonly kind: "queue" | "exchange" | "topic" | "consumer group";
  readonly name: string;
  readonly reason: string;
}
