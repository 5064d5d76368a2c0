import type { Share } from "../kernel/share.ts";
import type { Broker } from "./broker.ts";

/** What a broker needs to read one share of a topic that serves all databases. */
export interface ShareReading {
  readonly share: Share;
  /**
   * Store a topic's number of partitions, unless one is stored already.
   *
   * @param replaces - whether to overwrite the stored number
   * @returns the stored number
   */
  keepPartitions(topic: string, partitions: number, replaces: boolean): Promise<number>;
}

/** The key of a {@link DividingBroker}'s method. It is a registered symbol, because a bundler may duplicate this module. */
export const FOR_SHARE: unique symbol = Symbol.for("sagascope.forShare.1");

/** A broker that may be able to divide a topic among shares. */
export interface DividingBroker extends Broker {
  /** The same broker, whose subscriptions and inputs read only this share's part. */
  readonly [FOR_SHARE]?: (reading: ShareReading) => Broker;
}
