import type { ConsumerInfo, JetStreamManager } from "@nats-io/jetstream";
import { InvalidConfigError } from "../../kernel/errors.ts";
import { shardMismatch } from "../check-broker-options.ts";
import { isConsumerExisting, isDenied, isNotFound } from "./nats-errors.ts";
import { prefetchOf, prefetchSettings, setPrefetch } from "./nats-prefetch.ts";

/** A topic's stream, with one subject and one durable consumer per shard. */
export interface NatsTopic {
  readonly topic: string;
  readonly stream: string;
  readonly subjectPrefix: string;
  readonly shards: number;
  readonly replicas: number;
  readonly leaseMs: number;
  /** If undefined, an existing topic keeps its value. */
  readonly prefetch: number | undefined;
}

/**
 * Create a topic's missing stream and consumers. The highest shard's consumer is created first, so that other clients
 * can read the shard count from the start.
 *
 * @throws {InvalidConfigError} if the topic has a different shard count
 */
export async function makeNatsTopic(
  manager: JetStreamManager,
  wanted: NatsTopic,
  isRepair: boolean,
): Promise<void> {
  const { stream, subjectPrefix, shards } = wanted;
  await manager.streams.info(stream).catch(() =>
    manager.streams.add({
      name: stream,
      subjects: [`${subjectPrefix}.*`],
      num_replicas: wanted.replicas,
      retention: "workqueue",
      storage: "file",
      discard: "new",
    }),
  );
  const existing = await listShards(manager, stream);
  if (!isRepair) requireCount(existing, wanted);
  const ack_wait = wanted.leaseMs * 1_000_000;
  const found: ConsumerInfo[] = [];
  for (let shard = shards - 1; shard >= 0; shard -= 1) {
    // Look up an unlisted consumer, because adding it again would overwrite its settings on NATS 2.9.
    const known = existing.get(shard) ?? (await findShard(manager, stream, shard));
    if (known === undefined) {
      const [sibling] = [...existing.values(), ...found];
      await manager.consumers
        .add(stream, {
          durable_name: `shard-${shard}`,
          filter_subject: `${subjectPrefix}.${shard}`,
          ack_policy: "explicit",
          deliver_policy: "all",
          ...prefetchSettings(wanted.prefetch ?? (sibling && prefetchOf(sibling))),
          ack_wait,
          max_deliver: -1,
        })
        .catch((error: unknown) => {
          if (!isConsumerExisting(error)) throw error;
        });
    } else {
      found.push(known);
      if (known.config.ack_wait !== ack_wait)
        await manager.consumers.update(stream, known.name, { ack_wait });
    }
  }
  await checkNatsTopic(manager, wanted); // check again, because another client may have created the topic at the same time
  const { prefetch } = wanted;
  if (prefetch !== undefined)
    await Promise.all(found.map((shard) => setPrefetch(manager, shard, prefetch)));
}

function findShard(
  { consumers }: JetStreamManager,
  stream: string,
  shard: number,
): Promise<ConsumerInfo | undefined> {
  return consumers.info(stream, `shard-${shard}`).catch((error: unknown) => {
    if (!isNotFound(error)) throw error;
    return undefined;
  });
}

/**
 * Messages and acks cross leaf nodes, so topics of the same name in two domains would store and acknowledge each other's
 * messages. Other domains cannot be listed, so only a chosen prefix can rule that out.
 *
 * @throws {InvalidConfigError} if the topic's stream does not exist yet
 */
export async function refuseDefaultPrefix(
  { streams }: JetStreamManager,
  stream: string,
  domain: string,
): Promise<void> {
  await streams.info(stream).catch((error: unknown) => {
    if (!isNotFound(error)) return;
    const problem = `must be set to create the stream '${stream}' in the JetStream domain '${domain}': use one that no other domain uses, or "sagascope" to keep this domain's existing topics`;
    throw new InvalidConfigError("prefix", problem);
  });
}

/** @throws {InvalidConfigError} if another stream captures the topic's subjects: JetStream allows one stream per subject */
export async function requireFreeSubjects(
  manager: JetStreamManager,
  { topic, stream, subjectPrefix }: Pick<NatsTopic, "topic" | "stream" | "subjectPrefix">,
): Promise<void> {
  const subjects = `${subjectPrefix}.*`;
  const [other] = (await manager.streams.names(subjects).next()).filter((name) => name !== stream);
  if (other === undefined) return;
  const problem = `'${topic}' needs the subjects '${subjects}', which overlap those of stream '${other}': change the topic or the broker's prefix`;
  throw new InvalidConfigError("topic", problem);
}

/** @throws {InvalidConfigError} if the topic has another shard count */
export async function checkNatsTopic(manager: JetStreamManager, wanted: NatsTopic): Promise<void> {
  requireCount(await listShards(manager, wanted.stream), wanted);
}

function requireCount(existing: ReadonlyMap<number, unknown>, { topic, shards }: NatsTopic): void {
  const count = Math.max(-1, ...existing.keys()) + 1;
  if (count > 0 && count !== shards) throw shardMismatch(topic, count, shards);
}

/**
 * The stream's shard consumers. Empty if the account may not list consumers; the broker then works without checking the
 * shard count.
 */
async function listShards(manager: JetStreamManager, stream: string) {
  const shards = new Map<number, ConsumerInfo>();
  try {
    for await (const info of manager.consumers.list(stream)) {
      const shard = /^shard-(\d+)$/.exec(info.name)?.[1];
      if (shard !== undefined) shards.set(Number(shard), info);
    }
  } catch (error) {
    if (!isDenied(error)) throw error;
  }
  return shards;
}
