import type { ConsumerConfig, ConsumerInfo, JetStreamManager } from "@nats-io/jetstream";
import type { Msg } from "@nats-io/transport-node";
import { sleep } from "../../kernel/wait.ts";
import { createBroadcast } from "../broadcast.ts";
import type { Arrival, BrokerSource, Inflow } from "../broker-driver.ts";
import { createCountedEnd } from "../counted-end.ts";
import { createPullSource } from "../pull-source.ts";
import type { LeasedInflow } from "../reader-lease.ts";
import { hasActiveReader, pullHead, type ShardRequests } from "./nats-batches.ts";
import { type NatsParts, rawHeadersOf } from "./nats-connection.ts";
import { isDenied } from "./nats-errors.ts";
import type { ExpiryWatch } from "./nats-expiry.ts";
import { pullWithinLimits, SUBSCRIPTION_BYTES } from "./nats-limits.ts";
import {
  isBatched,
  prefetchOf,
  SINGLE_WAIT_MS,
  setDefaultPrefetch,
  setPrefetch,
} from "./nats-prefetch.ts";
import { nak, type Pulled, renewLease } from "./nats-pull.ts";
import { createSoleReader } from "./nats-sole-reader.ts";
import { createStallWatch, findNext } from "./nats-stall.ts";

export interface NatsSourceParts {
  readonly use: <Result>(act: (parts: NatsParts) => Promise<Result>) => Promise<Result>;
  readonly stream: string;
  /** The durable consumers to read, one per shard. */
  readonly consumers: readonly string[];
  /** Whether the consumers are the shards of a topic that this client may reconfigure and recreate. */
  readonly ownsConsumers: boolean;
  /** The prefetch to give a shard that has none yet, instead of the default. */
  readonly prefetch?: number;
  readonly leaseMs: number;
  readonly timeoutMs: number;
  readonly ensure: () => Promise<void>;
  /** Called after a failed pull, since the stream or consumer may have been deleted. */
  readonly onMissing: () => void;
  /** For a single consumer of an existing stream. */
  readonly expiry?: ExpiryWatch;
}

/** The mean interval at which a reader checks a shard that another reader is working on. */
const STANDBY_MS = 500;
/** How many consecutive checks must find the shards empty, to allow for messages in transit. */
const EMPTY_CHECKS = 2;
const EMPTY_CHECK_INTERVAL_MS = 50;
/**
 * The longest that a message is assumed to be in transit. After that, an unacknowledged message must be held by another
 * consumer.
 */
const IN_TRANSIT_MAX_MS = 1_000;

/** Pulls from all shards concurrently: one batch at a time from a batched shard, and otherwise one message. */
export function createNatsSource(inflow: LeasedInflow, parts: NatsSourceParts): BrokerSource {
  const { use, stream, leaseMs, timeoutMs, ensure } = parts;
  const unsettled = new Map<Arrival, Pulled>();
  /** Each shard's share of the buffer, so that blocked shards cannot fill it. */
  const share = Math.ceil(inflow.room() / parts.consumers.length);
  const bytesMax = Math.ceil(SUBSCRIPTION_BYTES / parts.consumers.length);

  /** @param onSettled - given for a message of a batch */
  const toArrival = (pulled: Pulled, onSettled?: (pulled: Pulled) => void): Arrival => {
    const { message } = pulled;
    const arrival: Arrival = {
      body: message.data,
      headers: headersOf(message),
      details: () => ({
        rawHeaders: rawHeadersOf(message.headers),
        properties: {
          subject: message.subject,
          stream,
          sequence: pulled.sequence,
          timestamp: pulled.timestampNanos,
        },
      }),
      redeliveries: pulled.redeliveries,
      async ack() {
        if (!unsettled.delete(arrival)) return;
        // Wait for the server's confirmation, because the shard cannot continue until the server has processed the ack.
        await use(({ connection }) =>
          connection.request(pulled.ackSubject, "+ACK", { timeout: timeoutMs }),
        ).finally(() => onSettled?.(pulled));
      },
      async requeue(delayMs) {
        // Later messages of its subject may be in the same batch, and would overtake it.
        if (onSettled !== undefined) return { kind: "kept" };
        if (unsettled.delete(arrival)) nak(pulled, delayMs);
        return { kind: "returned" };
      },
      async release() {
        onSettled?.(pulled);
        if (unsettled.delete(arrival)) nak(pulled);
      },
    };
    unsettled.set(arrival, pulled);
    return arrival;
  };

  const releaseUnsettled = (): void => {
    const held = [...unsettled.keys()];
    inflow.lost(held);
    for (const arrival of held) arrival.release(false).catch(() => undefined);
  };

  const readShard = (consumer: string): BrokerSource => {
    const health = pullHealth(inflow.apart());
    const batch = new Set<Pulled>();
    const batchEnd = createBroadcast();
    const onSettled = (pulled: Pulled): void => {
      if (batch.delete(pulled) && batch.size === 0) batchEnd.notify();
    };
    let state: ConsumerInfo | undefined;
    /** While an unbatched shard keeps delivering, its state is not read again. */
    let isDelivering = false;
    let setsPrefetch = parts.ownsConsumers;
    /** The last message of an unbatched shard. */
    let single: Arrival | undefined;
    const stall = createStallWatch({
      leaseMs,
      mayRecreate: parts.ownsConsumers,
      health: inflow.apart(),
    });

    const sole =
      inflow.readerLease &&
      createSoleReader(inflow.readerLease, { onStandby: health.pulled, onLost: releaseUnsettled });

    const pullNext = async (nats: NatsParts, signal: AbortSignal): Promise<readonly Arrival[]> => {
      const { connection } = nats;
      const manager = await nats.manager();
      const address = { stream, consumer, timeoutMs, bytesMax };
      const shard: ShardRequests = {
        ...shardRequests(nats, manager, address, () => state?.config, health.pulled),
        repair: (sample) => stall.check({ connection, manager }, sample),
      };
      const earlier = state;
      const isStale = state === undefined || !isDelivering;
      if (state === undefined || isStale) state = await shard.state();
      const isShared =
        sole !== undefined &&
        !parts.ownsConsumers &&
        !isBatched(state) &&
        state.config.max_ack_pending !== 1;
      if (isShared && !(await sole.mayPull(state, signal))) {
        isDelivering = false;
        return [];
      }
      if (isStale) {
        await parts.expiry?.note(state);
        const isHolding = single !== undefined && unsettled.has(single);
        if (!isHolding && (await shard.repair(state))) return [];
      }
      const wasDelivering = isDelivering;
      isDelivering = false;
      if (setsPrefetch && prefetchOf(state) === undefined) {
        const { prefetch } = parts;
        const setting =
          prefetch === undefined
            ? setDefaultPrefetch(manager, state)
            : setPrefetch(manager, state, prefetch);
        await setting.catch((error: unknown) => {
          if (!isDenied(error)) throw error;
          setsPrefetch = false;
        });
        return [];
      }
      const isFull = !wasDelivering && state.num_waiting >= (state.config.max_waiting || Infinity);
      if (isBatched(state) ? hasActiveReader(state, earlier) : isFull) {
        await sleep(STANDBY_MS * (0.5 + Math.random()), { signal });
        return [];
      }
      if (!isBatched(state)) {
        const pulled = await shard.pull({ count: 1, waitMs: SINGLE_WAIT_MS });
        for (const { sequence, deliverySequence, redeliveries } of pulled) {
          const position = { stream_seq: sequence, consumer_seq: deliverySequence };
          if (redeliveries === 0) await parts.expiry?.note(state, position);
        }
        // Nothing else keeps the next message of a shared consumer from overtaking this one.
        if (isShared) for (const one of pulled) batch.add(one);
        const arrivals = pulled.map((one) => toArrival(one, isShared ? onSettled : undefined));
        isDelivering = arrivals.length > 0;
        single = arrivals[0] ?? single;
        return arrivals;
      }
      const countMax = Math.max(1, Math.min(share, state.config.max_ack_pending ?? 1));
      const head = await pullHead(shard, state, countMax, signal);
      if (head.length > 0) state = undefined; // otherwise this batch would count as another reader's progress
      for (const pulled of head) batch.add(pulled);
      return head.map((pulled) => toArrival(pulled, onSettled));
    };

    const source = createPullSource(
      { ...inflow, worked: health.polled, failed: health.failed },
      {
        leaseMs,
        idleMs: 0,
        async pull(_max, signal) {
          if (batch.size > 0) {
            signal.addEventListener("abort", batchEnd.notify); // adding the same listener again has no effect
            await batchEnd.next();
            if (signal.aborted) return [];
          }
          await ensure();
          const arrivals = await use((nats) => pullNext(nats, signal)).catch((error: unknown) => {
            stall.reset();
            parts.onMissing();
            throw error;
          });
          if (arrivals.length > 0) stall.delivered();
          if (!signal.aborted) return arrivals;
          await Promise.all(arrivals.map((arrival) => arrival.release(false)));
          return [];
        },
        close: async () => sole?.close(),
      },
    );
    return { ...source, isStandby: sole?.isStandby };
  };
  const sources = parts.consumers.map(readShard);

  /** Whether any shard has a deliverable message, and the number of unacknowledged messages across all consumers. */
  const counts = async () => {
    await ensure();
    return use(async (nats) => {
      const manager = await nats.manager();
      const infos = await Promise.all(
        parts.consumers.map((name) => manager.consumers.info(stream, name)),
      );
      return {
        isWaiting: infos.some((info) => info.num_pending > 0 && info.num_ack_pending === 0),
        out: infos.reduce((sum, info) => sum + info.num_ack_pending, 0),
      };
    });
  };

  return {
    leaseMs,
    isStandby: () => sources.some((source) => source.isStandby?.()),
    async renew(arrivals) {
      for (const arrival of arrivals) {
        const pulled = unsettled.get(arrival);
        if (pulled !== undefined) renewLease(pulled);
      }
    },
    async isEmpty() {
      const startedMs = performance.now();
      let checks = 0;
      while (checks < EMPTY_CHECKS) {
        const before = unsettled.size;
        const { isWaiting, out } = await counts();
        if (isWaiting || unsettled.size > before) return false;
        if (out <= unsettled.size || performance.now() - startedMs > IN_TRANSIT_MAX_MS) checks += 1;
        await new Promise((resolve) => setTimeout(resolve, EMPTY_CHECK_INTERVAL_MS));
      }
      return true;
    },
    async markEnd() {
      await ensure();
      const end = await use(async (nats) => {
        const info = await (await nats.manager()).streams.info(stream).catch((error: unknown) => {
          if (!isDenied(error)) throw error;
        });
        return info?.state.last_seq;
      });
      let waiting = parts.consumers.map((name) => ({ name, isCounted: createCountedEnd() }));
      return (notePosition) =>
        use(async (nats) => {
          const { consumers } = await nats.manager();
          const passed = await Promise.all(
            waiting.map(async ({ name, isCounted }) => {
              const { ack_floor: floor, ...info } = await consumers.info(stream, name);
              const length = info.num_pending + info.num_ack_pending;
              if (end === undefined) return isCounted(length, floor.consumer_seq, notePosition);
              notePosition?.(floor.stream_seq);
              return length === 0 || floor.stream_seq >= end;
            }),
          );
          waiting = waiting.filter((_, at) => !passed[at]);
          return waiting.length === 0;
        });
    },
    pause: async () => void (await Promise.all(sources.map((source) => source.pause()))),
    close: async () => void (await Promise.all(sources.map((source) => source.close()))),
  };
}

/**
 * @param limits - the consumer's settings, as last read
 * @param onPulled - called after each successful pull request
 */
function shardRequests(
  nats: NatsParts,
  manager: JetStreamManager,
  shard: {
    readonly stream: string;
    readonly consumer: string;
    readonly timeoutMs: number;
    readonly bytesMax: number;
  },
  limits: () => ConsumerConfig | undefined,
  onPulled: () => void,
): Omit<ShardRequests, "repair"> {
  const { connection } = nats;
  const { stream, consumer } = shard;
  const server = connection.info; // the client replaces this object on each connect
  return {
    state: () => manager.consumers.info(stream, consumer),
    async pull(request) {
      const pulled = await pullWithinLimits(
        nats,
        { ...shard, ...request },
        limits() ?? {},
        shard.bytesMax,
      );
      onPulled();
      return pulled;
    },
    findNext: (subject, sequence) =>
      findNext(manager, stream, subject, sequence).catch((error: unknown) => {
        if (!isDenied(error)) throw error;
        return undefined;
      }),
    hasReconnected: () => connection.info !== server,
  };
}

/** A shard's health. A poll that only read the consumer's state ends an outage, but only a pull ends a denial. */
function pullHealth({ worked, failed }: ReturnType<Inflow["apart"]>) {
  let wasDenied = false;
  return {
    pulled() {
      wasDenied = false;
      worked();
    },
    polled() {
      if (!wasDenied) worked();
    },
    failed(error: unknown) {
      wasDenied ||= isDenied(error);
      failed(error);
    },
  };
}

function headersOf({ headers }: Msg): Readonly<Record<string, string>> {
  const entries = headers?.keys().map((name) => [name, headers.get(name)] as const) ?? [];
  return Object.fromEntries(entries);
}
