import type { Envelope } from "../envelope/envelope.ts";

/** An envelope that arrived from outside. */
export interface ReceivedEvent {
  readonly topic: string;
  readonly envelope: Envelope;
  /** The envelope's original JSON text, if it arrived as JSON. Stored byte for byte. */
  readonly text?: string;
}

/** The numbers of rows that were stored. An envelope without subscribers is stored as an event without deliveries. */
export interface ReceivedCounts {
  readonly events: number;
  readonly deliveries: number;
}

/** Stores external envelopes, both from brokers and from `handle`. */
export interface IntakeStore {
  /**
   * Store envelopes and their deliveries atomically, in order.
   *
   * @throws {StoreUnavailableError} if the store is unreachable; any other error is caused by the envelopes
   */
  receive(events: readonly ReceivedEvent[]): Promise<ReceivedCounts>;
  /** Store a Kafka topic's number of partitions, unless one is stored and `replaces` is false. @returns the stored number */
  keepPartitions?(topic: string, partitions: number, replaces: boolean): Promise<number>;
}
