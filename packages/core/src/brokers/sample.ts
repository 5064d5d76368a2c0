import type { RawMessage } from "../envelope/messages/raw-message.ts";

/** A copy of another service's message, as an intake's `decode` would receive it. */
export interface Sample {
  /** The Kafka topic, or the RabbitMQ exchange that it was published to. */
  readonly address: string;
  readonly message: RawMessage;
  readonly timeMs: number;
  /** Set if the broker or a framework has recorded that a consumer failed on it, with the topic in which it did. */
  readonly failure?: { readonly topic?: string | undefined } | undefined;
}

/** Controls a running sampler. */
export interface Sampling {
  /** Ends the sample early, with the messages so far. */
  readonly stop: AbortSignal;
  /** Called with the number of messages so far, first with 0 once reading has begun. */
  readonly onProgress: (count: number) => void;
}

/** The timeout of each request to the broker. */
export const SAMPLE_TIMEOUT_MS = 10_000;
/** A sample ends once its bodies have this size. */
export const SAMPLE_BYTES_MAX: number = 128 * 1024 * 1024;
