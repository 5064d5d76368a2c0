import type { Share } from "../kernel/share.ts";
import type { Broker } from "./broker.ts";
import type { BrokerAddress } from "./broker-address.ts";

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

export interface ShareBroker extends Broker {
  /**
   * Check that an envelope can be sent to the share that owns `key`, through a topic that all shares read.
   *
   * @returns the function that sends it
   * @throws if the envelope is too large, or the topic is unreachable, missing or not divisible
   */
  prepareForward(
    through: string | BrokerAddress,
    key: string,
    envelope: string,
  ): Promise<() => Promise<void>>;
}

/** A broker that may be able to divide a topic among shares. */
export interface DividingBroker extends Broker {
  /** The same broker, whose subscriptions and inputs read only this share's part. */
  readonly [FOR_SHARE]?: (reading: ShareReading) => ShareBroker;
}
