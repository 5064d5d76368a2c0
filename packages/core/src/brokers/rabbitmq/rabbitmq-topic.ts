import type { Channel, Options } from "amqplib";
import { withinTime } from "../../kernel/within-time.ts";
import { shardMismatch } from "../check-broker-options.ts";
import { codeOf, isRefusal } from "./rabbitmq-errors.ts";

/**
 * A delivery limit is set only because, without one, a quorum queue requeues a message at its tail. It is so high that
 * the broker never drops a message.
 */
const DELIVERY_LIMIT = 1_000_000_000;

/** The settings of every queue that Sagascope creates. */
export const QUEUE: Options.AssertQueue = {
  durable: true,
  arguments: {
    "x-queue-type": "quorum",
    "x-single-active-consumer": true,
    "x-delivery-limit": DELIVERY_LIMIT,
  },
};

const NOT_FOUND = 404;

interface RabbitTopic {
  readonly topic: string;
  readonly shards: number;
  readonly queueOf: (shard: number) => string;
  readonly openChannel: () => Promise<Channel>;
  readonly timeoutMs: number;
  readonly creates: boolean;
}

/**
 * Create a topic's missing queues. Shard 0 is created last, so a topic that has shard 0 is complete.
 *
 * @throws {InvalidConfigError} if the topic has a different shard count
 */
export async function makeRabbitTopic(wanted: RabbitTopic, isRepair: boolean): Promise<void> {
  const { topic, shards, queueOf } = wanted;
  if (await exists(wanted, shards)) throw shardMismatch(topic, `more than ${shards}`, shards);
  if (!isRepair && (await exists(wanted, 0)) && (await exists(wanted, shards - 1)) === false) {
    throw shardMismatch(topic, `less than ${shards}`, shards);
  }
  if (!wanted.creates) return;
  for (let shard = shards - 1; shard >= 0; shard -= 1) {
    await onChannel(wanted, (channel) => channel.assertQueue(queueOf(shard), QUEUE));
  }
}

/** Whether a shard's queue exists; undefined if the account may not check. */
async function exists(wanted: RabbitTopic, shard: number): Promise<boolean | undefined> {
  try {
    await onChannel(wanted, (channel) => channel.checkQueue(wanted.queueOf(shard)));
    return true;
  } catch (error) {
    if (!isRefusal(error)) throw error;
    return codeOf(error) === NOT_FOUND ? false : undefined;
  }
}

/** Each call gets its own channel, because the server closes a channel whose call fails. */
function onChannel(
  { openChannel, timeoutMs }: RabbitTopic,
  call: (channel: Channel) => Promise<unknown>,
): Promise<void> {
  return withinTime({ timeoutMs }, async () => {
    const channel = await openChannel();
    channel.on("error", () => undefined); // ignored, because the failing call also rejects
    await call(channel);
    await channel.close();
  });
}
