import type {
  Broker,
  BrokerDelivery,
  BrokerSubscription,
  SubscribeOptions,
} from "../../../brokers/broker.ts";
import {
  BROKER_CLOCK,
  type BrokerClock,
  type BrokerOptions,
} from "../../../brokers/broker-options.ts";
import { createEnvelope } from "../../../envelope/create-envelope.ts";
import type { Envelope } from "../../../envelope/envelope.ts";
import { systemTimers } from "../../../kernel/clock.ts";
import { newId } from "../../../kernel/ids.ts";

/** A server that brokers connect to. */
export interface BrokerUnderTest {
  /** Create an independent broker client, as another process would. */
  connect(options?: BrokerOptions): Broker;
  /** Send arbitrary bytes, as a third-party producer would. */
  putRaw(
    topic: string,
    body: Uint8Array,
    headers?: Readonly<Record<string, string>>,
  ): Promise<void>;
  /** Delete the resources that the tests created. */
  close(): Promise<void>;
}

export interface BrokerContractOptions {
  /** Run the cases concurrently, each on its own topic, and close their brokers at the end; default false. */
  readonly concurrent?: boolean;
  /** Called once, before the first case. */
  open(): Promise<BrokerUnderTest>;
}

export interface ContractBench {
  /** A broker that is closed after the case. */
  connect(options?: BrokerOptions): Broker;
  /** Create a topic for this case only. */
  topic(): Promise<string>;
  putRaw: BrokerUnderTest["putRaw"];
}

export function envelopeOf(subject: string, n: number, extensions = {}): Envelope {
  return createEnvelope({ type: "t.counted", source: "/test", subject, data: { n }, extensions });
}

/** The number that {@link envelopeOf} was given. */
export function numberOf({ envelope }: Pick<BrokerDelivery, "envelope">): number {
  return (envelope.data as { readonly n: number }).n;
}

/** Take and ack `count` deliveries, and return them. */
export async function consume(
  broker: Broker,
  topic: string,
  count: number,
  options: SubscribeOptions = {},
): Promise<readonly BrokerDelivery[]> {
  const taken: BrokerDelivery[] = [];
  for await (const delivery of broker.subscribe(topic, options)) {
    taken.push(delivery);
    await delivery.ack();
    if (taken.length >= count) break;
  }
  return taken;
}

/**
 * Broker options with a `pause` function that advances the broker's clock beyond any lease, simulating a long process
 * pause.
 */
export function pausable(): { readonly options: BrokerOptions; pause(): void } {
  let pausedMs = 0;
  const clock: BrokerClock = { nowMs: () => performance.now() + pausedMs, timers: systemTimers };
  return {
    options: { [BROKER_CLOCK]: clock } as BrokerOptions,
    pause() {
      pausedMs += 86_400_000;
    },
  };
}

/**
 * Take and acknowledge deliveries until `count` different numbers have been seen.
 *
 * @returns the numbers in the order of their first delivery
 */
export async function firstDeliveries(
  subscription: BrokerSubscription,
  count: number,
  before: readonly number[] = [],
): Promise<readonly number[]> {
  const seen = new Set(before);
  for await (const delivery of subscription) {
    seen.add(numberOf(delivery));
    await delivery.ack().catch(() => undefined); // a failed ack only causes a redelivery
    if (seen.size >= count) break;
  }
  return [...seen];
}

/** Subscribe and return the first delivery. */
export async function takeOne(broker: Broker, topic: string): Promise<BrokerDelivery> {
  const [delivery] = await broker.subscribe(topic).take(1);
  if (delivery === undefined) throw new Error(`topic '${topic}' ended`);
  return delivery;
}

/** A topic name that is unique across runs. */
export function newTopic(): string {
  return `t-${newId().slice(-12)}`;
}

/** An envelope that is slightly larger than `bytes`. */
export function largeEnvelope(subject: string, bytes: number): Envelope {
  return createEnvelope({
    type: "t.large",
    source: "/test",
    subject,
    data: { filler: "x".repeat(bytes) },
  });
}
