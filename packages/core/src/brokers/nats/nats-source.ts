import type { Consumer, JsMsg } from "@nats-io/jetstream";
import type { Arrival, BrokerSource, Inflow } from "../broker-driver.ts";
import { createPullSource } from "../pull-source.ts";
import { type NatsParts, rawHeadersOf } from "./nats-connection.ts";

export interface NatsSourceParts {
  readonly use: <Result>(act: (parts: NatsParts) => Promise<Result>) => Promise<Result>;
  readonly stream: string;
  /** The durable consumers to read, one per shard. */
  readonly consumers: readonly string[];
  readonly leaseMs: number;
  readonly timeoutMs: number;
  readonly ensure: () => Promise<void>;
  /** Called after a failed pull, since the stream or consumer may have been deleted. */
  readonly onMissing: () => void;
}

/** How long a pull request waits at the server; the client's minimum. */
const WAIT_MS = 1_000;
/** How many consecutive checks must find the shards empty, to allow for messages in transit. */
const EMPTY_CHECKS = 2;
const EMPTY_CHECK_INTERVAL_MS = 50;
/**
 * The longest that a message is assumed to be in transit. After that, an unacknowledged message must be held by another
 * consumer.
 */
const IN_TRANSIT_MAX_MS = 1_000;

/** Pulls one message per shard, from all shards concurrently. */
export function createNatsSource(inflow: Inflow, parts: NatsSourceParts): BrokerSource {
  const { use, stream, leaseMs, timeoutMs, ensure } = parts;
  const unsettled = new Map<Arrival, JsMsg>();

  const toArrival = (message: JsMsg): Arrival => {
    const { deliveryCount } = message.info;
    const done = () => unsettled.delete(arrival);
    const arrival: Arrival = {
      body: message.data,
      headers: headersOf(message),
      details: () => ({
        rawHeaders: rawHeadersOf(message.headers),
        properties: {
          subject: message.subject,
          stream,
          sequence: message.seq,
          timestamp: message.info.timestampNanos,
        },
      }),
      redeliveries: deliveryCount - 1,
      async ack() {
        done();
        // Wait for the server's confirmation, because it delivers no more messages of the shard until it has processed
        // the ack.
        await use(async () => void (await message.ackAck({ timeout: timeoutMs })));
      },
      async requeue(delayMs) {
        done();
        message.nak(delayMs);
        return { kind: "returned" };
      },
      async release() {
        done();
        message.nak();
      },
    };
    unsettled.set(arrival, message);
    return arrival;
  };

  /** Consumer handles, cached while they keep delivering messages, because getting one is a request to the server. */
  const delivering = new Map<string, { connection: NatsParts["connection"]; consumer: Consumer }>();

  const pullNext = async (name: string, signal: AbortSignal): Promise<readonly Arrival[]> => {
    await ensure();
    const message = await use(async ({ connection, jetstream }) => {
      const cached = delivering.get(name);
      delivering.delete(name); // after an empty or failed pull the handle is fetched again, which detects a deleted consumer
      const consumer =
        cached?.connection === connection
          ? cached.consumer
          : await jetstream
              .jetstream(connection, { timeout: timeoutMs })
              .consumers.get(stream, name);
      const next = await consumer.next({ expires: WAIT_MS });
      if (next !== null) delivering.set(name, { connection, consumer });
      return next;
    }).catch((error: unknown) => {
      parts.onMissing();
      throw error;
    });
    if (message === null) return [];
    if (!signal.aborted) return [toArrival(message)];
    message.nak(); // arrived after the source was stopped
    return [];
  };

  const sources = parts.consumers.map((name) =>
    createPullSource(
      { ...inflow, ...inflow.apart() },
      {
        leaseMs,
        idleMs: 0,
        pull: (_max, signal) => pullNext(name, signal),
        close: async () => undefined,
      },
    ),
  );

  /** Whether any shard has a deliverable message, and the number of unacknowledged messages across all consumers. */
  const counts = async () => {
    await ensure();
    return use(async ({ connection, jetstream }) => {
      const manager = await jetstream.jetstreamManager(connection, { timeout: timeoutMs });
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
    async renew(arrivals) {
      for (const arrival of arrivals) unsettled.get(arrival)?.working();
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
    pause: async () => void (await Promise.all(sources.map((source) => source.pause()))),
    close: async () => void (await Promise.all(sources.map((source) => source.close()))),
  };
}

function headersOf({ headers }: JsMsg): Readonly<Record<string, string>> {
  const entries = headers?.keys().map((name) => [name, headers.get(name)] as const) ?? [];
  return Object.fromEntries(entries);
}
