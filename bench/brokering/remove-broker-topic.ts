/**
 * Remove a benchmark's topic from the broker. For unsupported broker types, print the name of the topic that is left
 * behind.
 */
export async function removeBrokerTopic(
  url: string,
  topic: string,
  shards = SHARDS,
): Promise<void> {
  const { protocol } = new URL(url);
  if (protocol.startsWith("redis")) return removeRedisKeys(url, `sagascope:${topic}*`);
  if (protocol === "nats:" || protocol === "tls:") return removeStream(url, `sagascope_${topic}`);
  if (protocol.startsWith("amqp")) return removeQueues(url, `sagascope.${topic}`, shards);
  if (protocol.startsWith("postgres")) return; // the topic is dropped with its database
  if (protocol !== "memory:") console.error(`topic '${topic}' was not deleted from the broker`);
}

async function removeRedisKeys(url: string, pattern: string): Promise<void> {
  const { createClient } = await import("redis");
  const client = await createClient({ url }).connect();
  for await (const keys of client.scanIterator({ MATCH: pattern, COUNT: 1_000 })) {
    if (keys.length > 0) await client.del(keys);
  }
  await client.close();
}

async function removeStream(url: string, stream: string): Promise<void> {
  const { connect } = await import("@nats-io/transport-node");
  const { jetstreamManager } = await import("@nats-io/jetstream");
  const { host, protocol, username, password } = new URL(url);
  const client = await connect({
    servers: `${protocol}//${host}`,
    ...(username === "" ? {} : { user: decodeURIComponent(username) }),
    ...(password === "" ? {} : { pass: decodeURIComponent(password) }),
  });
  const manager = await jetstreamManager(client);
  await manager.streams.delete(stream);
  await client.close();
}

async function removeQueues(url: string, name: string, shards: number): Promise<void> {
  const { connect } = await import("amqplib");
  const client = await connect(url);
  const channel = await client.createChannel();
  for (let shard = 0; shard < shards; shard += 1) await channel.deleteQueue(`${name}.${shard}`);
  await client.close();
}

/** The default shard count of `rabbitMqBroker`. */
const SHARDS = 16;
