/**
 * The baselines of `intake.ts`: each broker's own client on one durable queue or stream, configured for throughput.
 * They neither preserve order nor deduplicate.
 */
import { AckPolicy, jetstream, jetstreamManager } from "@nats-io/jetstream";
import { connect as connectNats } from "@nats-io/transport-node";
import { connect as connectRabbit } from "amqplib";
import { createClient } from "redis";

const IN_FLIGHT_MAX = 256;
const PUBLISH_AT_ONCE = 256;

/** A queue that exists until it is closed. */
export interface PlainQueue {
  fill(bodies: readonly string[]): Promise<void>;
  /** Start consuming. Each message is acknowledged once `store` has resolved. */
  consume(store: (body: string) => Promise<void>): Promise<void>;
  close(): Promise<void>;
}

export type OpenPlainQueue = (url: string, name: string) => Promise<PlainQueue>;

/** Run a task for each item, a few hundred at a time. */
export async function inChunks<Item>(
  items: readonly Item[],
  task: (item: Item) => Promise<unknown>,
): Promise<void> {
  for (let at = 0; at < items.length; at += PUBLISH_AT_ONCE) {
    await Promise.all(items.slice(at, at + PUBLISH_AT_ONCE).map(task));
  }
}

/** A quorum queue, like Sagascope's. */
export const openRabbitQueue: OpenPlainQueue = async (url, name) => {
  const connection = await connectRabbit(url, { noDelay: true });
  const channel = await connection.createConfirmChannel();
  await channel.assertQueue(name, { durable: true, arguments: { "x-queue-type": "quorum" } });
  return {
    async fill(bodies) {
      for (const body of bodies) channel.sendToQueue(name, Buffer.from(body), { persistent: true });
      await channel.waitForConfirms();
    },
    async consume(store) {
      await channel.prefetch(IN_FLIGHT_MAX);
      await channel.consume(name, async (message) => {
        if (message === null) return;
        await store(message.content.toString());
        channel.ack(message);
      });
    },
    async close() {
      await channel.deleteQueue(name);
      await connection.close();
    },
  };
};

/** A file-backed work-queue stream, like Sagascope's. Acknowledgements are not confirmed. */
export const openNatsQueue: OpenPlainQueue = async (url, name) => {
  const connection = await connectNats({ servers: new URL(url).host });
  const { streams, consumers } = await jetstreamManager(connection);
  await streams.add({ name, subjects: [name], retention: "workqueue", storage: "file" });
  await consumers.add(name, {
    durable_name: name,
    ack_policy: AckPolicy.Explicit,
    max_ack_pending: IN_FLIGHT_MAX,
  });
  const client = jetstream(connection);
  return {
    fill: (bodies) => inChunks(bodies, (body) => client.publish(name, body)),
    async consume(store) {
      const consumer = await client.consumers.get(name, name);
      await consumer.consume({
        max_messages: IN_FLIGHT_MAX,
        callback: (message) => void store(message.string()).then(() => message.ack()),
      });
    },
    async close() {
      await connection.flush();
      await streams.delete(name);
      await connection.close();
    },
  };
};

/** Two readers, so that one stores while the other reads. Each acknowledges its entries with one command and deletes none. */
export const openRedisQueue: OpenPlainQueue = async (url, name) => {
  const client = await createClient({ url }).connect();
  await client.xGroupCreate(name, name, "0", { MKSTREAM: true });
  const readers: Promise<void>[] = [];
  const read = async (store: (body: string) => Promise<void>): Promise<void> => {
    const from = { key: name, id: ">" };
    for (;;) {
      const streams = await client.xReadGroup(name, name, from, { COUNT: IN_FLIGHT_MAX / 2 });
      const entries: { id: string; message: { event: string } }[] = streams?.[0]?.messages ?? [];
      if (entries.length === 0) return;
      await Promise.all(entries.map(({ message }) => store(message.event)));
      const ids = entries.map(({ id }) => id);
      await client.xAck(name, name, ids);
    }
  };
  return {
    fill: (bodies) => inChunks(bodies, (event) => client.xAdd(name, "*", { event })),
    consume: async (store) => void readers.push(read(store), read(store)),
    async close() {
      await Promise.all(readers);
      await client.del(name);
      await client.close();
    },
  };
};
