import type { Broker, BrokerDelivery, NackOptions } from "../../brokers/broker.ts";
import { createBroker } from "../../brokers/create-broker.ts";
import { BrokerUnavailableError } from "../../brokers/errors.ts";
import {
  createMemoryBrokerServer,
  type MemoryMessage,
  memoryDriver,
} from "../../brokers/memory/memory-broker.ts";
import { stampAttempt } from "../../brokers/read-arrival.ts";
import { encodeEnvelope } from "../../envelope/encode-envelope.ts";
import { DEFAULT_MAX_BYTES, type Envelope } from "../../envelope/envelope.ts";
import { readEnvelope } from "../../envelope/read-envelope.ts";
import { InvalidConfigError, SagascopeError } from "../../kernel/errors.ts";
import { isError } from "../../kernel/realm.ts";

const DRAIN_LIMIT = 100_000;

/** Handles a delivery from a fake broker. */
export type FakeHandler = (delivery: BrokerDelivery) => Promise<unknown> | unknown;

/** An envelope and its topic. */
export interface OnTopic {
  readonly topic: string;
  readonly envelope: Envelope;
}

/**
 * An in-memory broker for tests. It records all traffic, can be made to fail, and calls handlers only during `drain`.
 * Every envelope is encoded and decoded, as with a real broker.
 */
export interface FakeBroker extends Broker {
  /** Published envelopes, oldest first. Excludes those injected with `deliver`. */
  readonly published: readonly OnTopic[];
  readonly acked: readonly OnTopic[];
  readonly nacked: readonly (OnTopic & { readonly requeue: boolean })[];
  publishedOn(topic: string): readonly Envelope[];
  /** The envelopes pending on a topic, grouped by lane. */
  pending(topic: string): readonly Envelope[];
  topics(): readonly string[];
  inFlight(): number;
  /** Inject an inbound envelope. Like `publish`, but not recorded in `published`. */
  deliver(topic: string, envelope: Envelope | string): void;
  /**
   * Make the next `times` publishes fail, on any topic.
   *
   * @throws {InvalidConfigError} if `error` is not an Error, or `times` is not an integer of at least 1
   */
  failNextPublish(error?: Error, times?: number): void;
  /** Register the handler that `drain` calls for a topic's envelopes. */
  on(topic: string, handler: FakeHandler): void;
  /**
   * Call the handlers until their topics are empty, including envelopes published during the drain. An envelope is
   * acknowledged when its handler returns. If the handler throws, the envelope is dropped and the error is rethrown; if
   * `signal` has aborted by then, the envelope is requeued unchanged instead.
   *
   * @returns the number of envelopes handled
   * @throws {DrainLimitError} if there are more than `limit` envelopes; default 100,000
   */
  drain(options?: DrainOptions): Promise<number>;
  /** Remove all envelopes, records, injected failures and handlers. In-flight deliveries are no longer tracked. */
  clear(): void;
}

export interface DrainOptions {
  readonly topic?: string;
  readonly limit?: number;
  readonly signal?: AbortSignal;
}

/** `drain` reached its limit with envelopes still pending. Handlers may be publishing to each other in a loop. */
export class DrainLimitError extends SagascopeError {
  readonly code = "DRAIN_LIMIT";
  readonly fault = "caller";

  constructor(limit: number) {
    super(`more than ${limit} envelopes were drained without emptying the broker`);
  }
}

export function createFakeBroker(options: { readonly maxBytes?: number } = {}): FakeBroker {
  const { maxBytes = DEFAULT_MAX_BYTES } = options;
  const server = createMemoryBrokerServer();
  const broker = createBroker(memoryDriver(server), options);
  const published: OnTopic[] = [];
  const acked: OnTopic[] = [];
  const nacked: (OnTopic & { readonly requeue: boolean })[] = [];
  const failures: Error[] = [];
  const handlers = new Map<string, FakeHandler>();
  const inFlightMessages = new Map<BrokerDelivery, MemoryMessage>();

  const put = (topic: string, text: string): Envelope => {
    const envelope = readEnvelope(text, { maxBytes });
    server.put(topic, envelope.subject ?? "", Buffer.from(text));
    return envelope;
  };

  const handOut = (topic: string, message: MemoryMessage): BrokerDelivery => {
    const attempt = message.deliveries;
    const delivery: BrokerDelivery = {
      topic,
      body: message.body,
      attempt,
      envelope: stampAttempt(readEnvelope(message.body, { maxBytes }), attempt),
      ack: () => settle(delivery, undefined),
      nack: (how = {}) => settle(delivery, how),
    };
    inFlightMessages.set(delivery, message);
    return delivery;
  };
  const settle = async (delivery: BrokerDelivery, nack: NackOptions | undefined): Promise<void> => {
    const message = inFlightMessages.get(delivery);
    if (message === undefined || !inFlightMessages.delete(delivery)) return;
    const lanes = server.topic(delivery.topic);
    const record = { topic: delivery.topic, envelope: delivery.envelope };
    if (nack === undefined) acked.push(record);
    else nacked.push({ ...record, requeue: nack.requeue ?? true });
    if (nack === undefined || nack.requeue === false) return lanes.free(message.subject);
    message.deliveries += 1;
    lanes.putBack(message.subject, message, performance.now() + (nack.delayMs ?? 0));
  };

  const handle = async (topic: string, message: MemoryMessage, signal?: AbortSignal) => {
    const delivery = handOut(topic, message);
    try {
      await handlers.get(topic)?.(delivery);
      await delivery.ack();
    } catch (error) {
      if (signal?.aborted && inFlightMessages.delete(delivery)) {
        server.topic(topic).putBack(message.subject, message, 0);
      } else await delivery.nack({ requeue: false });
      throw error;
    }
  };

  return {
    ...broker,
    published,
    acked,
    nacked,
    async publish(topic, envelope) {
      const text = toEnvelopeText(envelope);
      const failure = failures.shift();
      if (failure !== undefined) throw failure;
      published.push({ topic, envelope: put(topic, text) });
    },
    deliver: (topic, envelope) => void put(topic, toEnvelopeText(envelope)),
    publishedOn: (topic) =>
      published.filter((one) => one.topic === topic).map(({ envelope }) => envelope),
    pending: (topic) =>
      server
        .topic(topic)
        .waiting()
        .map(({ body }) => readEnvelope(body)),
    topics: server.topics,
    inFlight: () => inFlightMessages.size + broker.health().inFlight,
    health: () => {
      const health = broker.health();
      return { ...health, inFlight: health.inFlight + inFlightMessages.size };
    },
    ack: (delivery) =>
      inFlightMessages.has(delivery) ? settle(delivery, undefined) : broker.ack(delivery),
    nack: (delivery, how = {}) =>
      inFlightMessages.has(delivery) ? settle(delivery, how) : broker.nack(delivery, how),
    failNextPublish(error = new BrokerUnavailableError("fake", "simulated failure"), times = 1) {
      if (!isError(error)) throw new InvalidConfigError("error", "must be an Error");
      requireCount("times", times);
      failures.push(...Array.from({ length: times }, () => error));
    },
    on: (topic, handler) => void handlers.set(topic, handler),
    async drain({ topic: only, limit = DRAIN_LIMIT, signal } = {}) {
      requireCount("limit", limit);
      let handled = 0;
      for (;;) {
        const next = nextOf(only === undefined ? [...handlers.keys()] : [only]);
        if (next === undefined) return handled;
        if (handled === limit) {
          server.topic(next.topic).putBack(next.message.subject, next.message, 0);
          throw new DrainLimitError(limit);
        }
        handled += 1;
        await handle(next.topic, next.message, signal);
      }
    },
    clear() {
      server.clear();
      inFlightMessages.clear();
      handlers.clear();
      for (const list of [published, acked, nacked, failures]) list.length = 0;
    },
  };

  function nextOf(topics: readonly string[]) {
    for (const topic of topics) {
      const message = server.topic(topic).take(performance.now());
      if (message !== undefined) return { topic, message };
    }
    return undefined;
  }
}

/**
 * Encode or validate an envelope. Its size is checked later.
 *
 * @throws {EnvelopeCorruptError} if it is not a valid envelope
 */
function toEnvelopeText(envelope: Envelope | string): string {
  const maxBytes = Number.MAX_SAFE_INTEGER;
  if (typeof envelope !== "string") return encodeEnvelope(envelope, { maxBytes });
  readEnvelope(envelope, { maxBytes });
  return envelope;
}

function requireCount(setting: string, value: number): void {
  if (Number.isSafeInteger(value) && value >= 1) return;
  throw new InvalidConfigError(setting, `must be an integer of at least 1, got ${String(value)}`);
}
