import type { Channel, ConsumeMessage, Replies } from "amqplib";
import { exponentialDelayMs } from "../../kernel/exponential-delay.ts";
import type { Arrival, BrokerSource } from "../broker-driver.ts";
import { createCountedEnd } from "../counted-end.ts";
import { BrokerDeniedError, BrokerUnavailableError } from "../errors.ts";
import type { HeldLease, LeasedInflow } from "../reader-lease.ts";
import { SOURCE_BACKOFF } from "../source-backoff.ts";
import { classifyRabbitMqError, NAME } from "./rabbitmq-errors.ts";
import { headersOf } from "./rabbitmq-headers.ts";

export interface RabbitSourceParts {
  readonly queues: readonly string[];
  /** Unacked messages per queue; default 1. */
  readonly prefetch?: number;
  readonly ensure: () => Promise<void>;
  /** Called after consuming fails, since a queue may have been deleted. */
  readonly onMissing: () => void;
  readonly openChannel: () => Promise<Channel>;
  /** How long RabbitMQ may take to close the connection of a frozen client. */
  readonly silenceMaxMs?: number;
}

/** How many consecutive checks must find the queues empty, to allow for messages in transit. */
const EMPTY_CHECKS = 2;
const EMPTY_CHECK_INTERVAL_MS = 50;
const CONSUMER_CHECK_INTERVAL_MS = 250;

/**
 * Create a source that uses one channel per queue, and reopens all channels when any is lost. A consumer stops by
 * closing its channel, never with `basic.cancel`. On a cancel, RabbitMQ immediately activates the next consumer and
 * sends it later messages while the cancelled consumer's message is still unacked. Closing a channel requeues its
 * message at the head of the queue atomically with activating the next consumer.
 *
 * A quorum queue redelivers in the order of return (`return_all` and `take_next_msg` in `rabbit_fifo.erl`). A closing
 * channel returns its messages in order, and a successor with the same prefetch is assigned all of them in one step, so
 * order survives any number of takeovers. A successor with a lower prefetch gets only some, and would return them
 * behind the rest. A consumer cannot see the others' prefetch, so the default stays at 1.
 *
 * An intake consumes only while it has its reader lease. That orders a queue without a single active consumer, and tells a
 * standby that it is one, which AMQP does not.
 */
export function createRabbitSource(inflow: LeasedInflow, parts: RabbitSourceParts): BrokerSource {
  const { prefetch = 1, silenceMaxMs = 0 } = parts;
  const stopped = new AbortController();
  const { signal } = stopped;
  /** The open channels, by queue name. */
  const channels = new Map<string, Channel>();
  /** The unacked messages of each queue that has any. */
  const unacked = new Map<string, Set<Arrival>>();
  let arrived = 0;
  /** The number of messages that each queue has delivered; undefined while not consuming. */
  let taken: Map<string, number> | undefined;
  let lease: HeldLease | undefined;
  /** Whether a lost connection, of this source or an earlier reader, may still hold messages. */
  let mayBeHeld = false;
  const ended = new Promise<void>((resolve) => signal.addEventListener("abort", () => resolve()));

  const wait = (ms: number) =>
    new Promise<void>((resolve) => {
      const end = () => {
        clearTimeout(timer);
        signal.removeEventListener("abort", end); // otherwise listeners would accumulate during an outage
        resolve();
      };
      const timer = setTimeout(end, ms);
      signal.addEventListener("abort", end);
    });

  /** Channels that are being closed. */
  const closing = new Set<Promise<void>>();

  /** Close a queue's channel, which requeues its unacked messages at the head for the next consumer. */
  const releaseQueue = async (queue: string): Promise<void> => {
    unacked.delete(queue);
    const channel = channels.get(queue);
    channels.delete(queue);
    if (channel === undefined) return;
    const closed = closeChannel(channel).finally(() => closing.delete(closed));
    closing.add(closed);
    await closed;
  };

  const toArrival = (
    from: Channel,
    id: string,
    queue: string,
    message: ConsumeMessage,
  ): Arrival => {
    const { properties } = message;
    let redeliveries = redeliveriesOf(message);
    /** Stop tracking the message; false if it was already settled or lost. */
    const untrack = (): boolean => {
      const held = unacked.get(queue);
      if (!held?.delete(arrival)) return false;
      if (held.size === 0) unacked.delete(queue);
      return true;
    };
    /** After a stop, a channel stays open only until its last message is settled or released. */
    const closeIfDone = async (): Promise<void> => {
      if (signal.aborted && !unacked.has(queue)) await releaseQueue(queue);
    };
    const requeueNow = async (wasDispatched: boolean): Promise<void> => {
      if (!untrack()) return;
      // Prefetched messages are released only when the subscription ends, and closing the channel requeues them in order.
      if (signal.aborted || prefetch > 1) return closeIfDone();
      // From RabbitMQ 4.3 on, only `reject` increments `x-delivery-count`.
      if (wasDispatched) from.reject(message, true);
      else from.nack(message, false, true);
    };
    const arrival: Arrival = {
      body: message.content,
      headers: headersOf(properties.headers ?? {}, properties.contentType),
      details() {
        const { headers, ...others } = properties;
        const { exchange, routingKey } = message.fields;
        return {
          rawHeaders: Object.entries(headers ?? {}),
          properties: { ...others, queue, exchange, routingKey },
        };
      },
      redeliveries,
      channel: { id, prefetch, isClosed: () => channels.get(queue) !== from },
      async ack() {
        if (!untrack()) return;
        from.ack(message);
        await closeIfDone();
      },
      async requeue(delayMs) {
        redeliveries += 1;
        // Keep the message here, unacked, if there is a delay, because RabbitMQ has no delayed requeue. With prefetch,
        // always keep it, because later messages of its subject may already be here and would overtake it.
        if (delayMs > 0 || prefetch > 1) return { kind: "kept", redeliveries };
        await requeueNow(true);
        return { kind: "returned" };
      },
      release: requeueNow,
    };
    return arrival;
  };

  const lose = (queue: string): void => {
    const held = unacked.get(queue);
    unacked.delete(queue);
    if (held !== undefined) inflow.lost([...held]);
  };

  const consumeQueue = async (queue: string, onGone: () => void): Promise<void> => {
    const channel = await parts.openChannel();
    channel.on("error", () => undefined);
    channel.on("close", () => {
      if (channels.get(queue) !== channel) return; // closed deliberately
      channels.delete(queue);
      lose(queue);
      onGone();
    });
    channels.set(queue, channel);
    const id = crypto.randomUUID();
    await channel.prefetch(prefetch);
    await channel.consume(queue, (message) => {
      if (message === null) return void channel.close().catch(() => undefined); // the queue was deleted
      arrived += 1;
      taken?.set(queue, (taken.get(queue) ?? 0) + 1);
      if (signal.aborted || channels.get(queue) !== channel) return; // drop the message; it is requeued when its channel closes
      const arrival = toArrival(channel, id, queue, message);
      unacked.set(queue, (unacked.get(queue) ?? new Set<Arrival>()).add(arrival));
      inflow.push([arrival]);
    });
  };

  const releaseIdleQueues = async (): Promise<void> => {
    const idle = parts.queues.filter((queue) => !unacked.has(queue));
    await Promise.all(idle.map(releaseQueue));
  };
  const releaseAllQueues = async (): Promise<void> => {
    await Promise.all(parts.queues.map(releaseQueue));
  };

  /** The queues' numbers of consumers and of undelivered messages; undefined if the account may not look them up. */
  const lookUp = async (queues: readonly string[]): Promise<Replies.AssertQueue[] | undefined> => {
    const opened = await parts.openChannel();
    let closedBy: unknown;
    opened.on("error", (error) => {
      closedBy = error;
    });
    try {
      return await Promise.all(queues.map((queue) => opened.checkQueue(queue)));
    } catch (error) {
      if (classifyRabbitMqError(closedBy ?? error) instanceof BrokerDeniedError) return undefined;
      throw error;
    } finally {
      await opened.close().catch(() => undefined);
    }
  };

  /**
   * A frozen reader keeps its unacknowledged messages until RabbitMQ closes its connection, and later ones would overtake them. A
   * consumer that outlasts that time belongs to another service.
   */
  const awaitLostReader = async (isEnded: () => boolean): Promise<void> => {
    const untilMs = performance.now() + silenceMaxMs;
    while (mayBeHeld && !isEnded()) {
      const isUsed = (await lookUp(parts.queues))?.some(({ consumerCount }) => consumerCount > 0);
      if (isUsed && performance.now() < untilMs) await wait(CONSUMER_CHECK_INTERVAL_MS);
      else mayBeHeld = false;
    }
  };

  /** Resolves when the lease is lost or the source stops; rejects if a channel is lost or cannot be opened. */
  const consume = async (): Promise<void> => {
    await parts.ensure();
    if (inflow.readerLease !== undefined) {
      lease = await inflow.readerLease.acquire(signal, inflow.worked);
      mayBeHeld ||= lease?.followsLostReader === true;
      const isEnded = (): boolean => signal.aborted || lease?.lost.aborted === true;
      await awaitLostReader(isEnded);
      if (isEnded()) return;
    }
    let onGone = () => {};
    const gone = new Promise<"gone" | "replaced">((resolve) => {
      onGone = () => resolve("gone");
      lease?.lost.addEventListener("abort", () => resolve("replaced"));
    });
    taken = new Map();
    const opened = await Promise.allSettled(
      parts.queues.map((queue) => consumeQueue(queue, onGone)),
    );
    if (signal.aborted) return releaseIdleQueues(); // also closes channels that finished opening after the stop
    const refused = opened.find(({ status }) => status === "rejected");
    if (refused?.status === "rejected") throw refused.reason;
    inflow.worked();
    if ((await Promise.race([gone, ended])) === "gone")
      throw new BrokerUnavailableError(NAME, "a channel was closed");
  };

  const releaseLease = async (): Promise<void> => {
    await lease?.release(!mayBeHeld);
    lease = undefined;
  };

  const loop = async (): Promise<void> => {
    let failures = 0;
    while (!signal.aborted) {
      const startedMs = performance.now();
      const problem = await consume().catch(classifyRabbitMqError);
      taken = undefined;
      mayBeHeld ||= problem instanceof BrokerUnavailableError && lease !== undefined;
      if (signal.aborted) return;
      if (problem !== undefined) {
        parts.onMissing();
        inflow.failed(problem);
      }
      for (const queue of parts.queues) lose(queue);
      await releaseAllQueues();
      await releaseLease();
      failures = performance.now() - startedMs > SOURCE_BACKOFF.maxMs ? 1 : failures + 1;
      await wait(exponentialDelayMs(SOURCE_BACKOFF, failures));
    }
  };
  const looping = loop();

  return {
    leaseMs: undefined,
    isStandby: () => inflow.readerLease !== undefined && taken === undefined,
    async isEmpty() {
      await parts.ensure();
      for (let checks = 0; checks < EMPTY_CHECKS; checks += 1) {
        if (taken === undefined && !signal.aborted) {
          await wait(EMPTY_CHECK_INTERVAL_MS);
          return false;
        }
        const before = arrived;
        // Ready messages are not always deliverable: a queue with unacked messages may deliver nothing more until they
        // are settled.
        const blocked = unacked.size === parts.queues.length;
        const hasReady = (await lookUp(parts.queues))?.some(({ messageCount }) => messageCount > 0);
        await wait(EMPTY_CHECK_INTERVAL_MS);
        if (arrived > before) return false;
        if (hasReady && unacked.size === 0 && !blocked) return false;
      }
      return true;
    },
    async markEnd() {
      const counted = taken;
      let waiting = parts.queues.map((queue) => ({ queue, isPassed: createCountedEnd() }));
      return async (notePosition) => {
        const before = new Map(counted);
        const found = await lookUp(waiting.map(({ queue }) => queue));
        await wait(EMPTY_CHECK_INTERVAL_MS); // for messages in transit
        if (counted === undefined || counted !== taken)
          throw new BrokerUnavailableError(NAME, "the queue is not being consumed");
        waiting = waiting.filter(({ queue, isPassed }, at) => {
          const count = counted.get(queue);
          const isIdle = count === before.get(queue) && !unacked.has(queue);
          const ready = found?.[at]?.messageCount ?? (isIdle ? 0 : Infinity);
          return !isPassed(ready, count ?? 0, notePosition);
        });
        return waiting.length === 0;
      };
    },
    async pause() {
      stopped.abort();
      await releaseIdleQueues();
    },
    async close() {
      stopped.abort();
      await releaseAllQueues();
      await looping;
      await Promise.all(closing); // the connection may close only after its channels
      await releaseLease();
    },
  };
}

/**
 * Resolves once the channel is closed, or lost with its connection. amqplib never settles a pending `close()` if the
 * connection ends first.
 */
function closeChannel(channel: Channel): Promise<void> {
  return new Promise((resolve) => {
    channel.once("close", resolve);
    const close = async () => channel.close(); // turns the synchronous throw of an already closed channel into a rejection
    close().then(resolve, () => resolve());
  });
}

/** The number of earlier deliveries. `x-delivery-count` is absent on the first delivery. */
function redeliveriesOf({ fields, properties }: ConsumeMessage): number {
  const count = Number(properties.headers?.["x-delivery-count"] ?? Number.NaN);
  if (Number.isSafeInteger(count)) return count;
  return fields.redelivered ? 1 : 0;
}
