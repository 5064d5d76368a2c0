/** One envelope being delivered to a relay's destination. */
export interface RelayDelivery {
  readonly topic: string;
  /** The envelope as it was sent; `messageOf` converts it to a broker message. */
  readonly envelope: string;
  readonly subject: string;
  /** The same for every attempt of this delivery, and unique in its database. Absent for the replay of a dead letter. */
  readonly deliveryId?: string | undefined;
  /** The attempt number, starting at 1. */
  readonly attempt: number;
  /** Aborted when the publish times out. */
  readonly signal: AbortSignal;
}

/** Send one envelope to the destination; throw if it was not accepted. */
export type RelayPublish = (delivery: RelayDelivery) => Promise<void>;
