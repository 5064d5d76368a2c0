import type { NodeConnectionOptions } from "@nats-io/transport-node";
import { InvalidConfigError } from "../../kernel/errors.ts";
import { withinTime } from "../../kernel/within-time.ts";
import type { Broker } from "../broker.ts";
import type { BrokerDriver } from "../broker-driver.ts";
import type { BrokerOptions } from "../broker-options.ts";
import { checkUrl, checkWhole } from "../check-broker-options.ts";
import { createBroker } from "../create-broker.ts";
import { isOutage } from "../errors.ts";
import { shardOfSubject } from "../shard-of-subject.ts";
import { createTopicCache } from "../topic-cache.ts";
import { perShard } from "../topic-layout.ts";
import { jetStreamConnection, type NatsParts, natsName } from "./nats-connection.ts";
import { domainOf, serverDomainOf } from "./nats-domain.ts";
import { isDenied, isStreamMissing, NAME } from "./nats-errors.ts";
import { natsExisting } from "./nats-existing.ts";
import { createNatsSource } from "./nats-source.ts";
import {
  checkNatsTopic,
  makeNatsTopic,
  refuseDefaultPrefix,
  requireFreeSubjects,
} from "./nats-topic.ts";
import { moveStrayMessages } from "./stray-messages.ts";

/** NATS JetStream, from server 2.9 on. */
export interface NatsOptions extends BrokerOptions {
  /** `nats://user:password@host:4222`, `nats://token@host:4222` or `tls://…`; needs `@nats-io/transport-node` and `@nats-io/jetstream`. */
  readonly url: string;
  /**
   * The JetStream domain of the streams, which a leaf node needs to reach another server's JetStream. The URL can also
   * name it, as in `?domain=hub`. By default, the connected server's own JetStream is used.
   */
  readonly domain?: string;
  /** Additional client options: `token`, `authenticator`, `tls` with certificates. */
  readonly connection?: Partial<NodeConnectionOptions>;
  /** Prefix for the names of streams and subjects; default `sagascope`. Required to create a topic in a JetStream domain. */
  readonly prefix?: string;
  /** The number of NATS subjects per topic; default 16. Must be the same for all clients of the topic. */
  readonly shards?: number;
  /**
   * Unacknowledged messages per shard, 1 to 1,000, stored with each topic that this client uses. If it is not set, a new
   * topic gets 32 from its first subscriber, and an existing topic keeps its value. Above 1, only Sagascope
   * can consume the topic.
   */
  readonly prefetch?: number;
  /** Copies that a cluster keeps of each stream; default 1. */
  readonly replicas?: number;
  /** Lease after which a silent consumer's messages are redelivered; default 30,000. */
  readonly leaseMs?: number;
  /** Timeout of each call; default 5,000. */
  readonly timeoutMs?: number;
  /** Whether missing streams and consumers are created; default true. */
  readonly createsTopics?: boolean;
}

const SHARDS = 16;
const LEASE_MS = 30_000;
const TIMEOUT_MS = 5_000;

/**
 * A broker on NATS JetStream: one work-queue stream per topic, and one subject and durable consumer per shard. Each
 * shard has one batch in flight across all consumers, which preserves its order. Messages carry no `Nats-Msg-Id`,
 * because the server would drop a deliberate republish as a duplicate.
 *
 * @throws {InvalidConfigError} if a setting is invalid
 */
export function natsBroker(options: NatsOptions): Broker {
  const { shards = SHARDS, leaseMs = LEASE_MS, timeoutMs = TIMEOUT_MS } = options;
  checkUrl("NATS", options.url, ["nats", "tls"]);
  domainOf(options);
  checkWhole("shards", shards, 1, 1_024);
  if (options.prefetch !== undefined) checkWhole("prefetch", options.prefetch, 1, 1_000);
  checkWhole("leaseMs", leaseMs, 100, 3_600_000);
  checkWhole("timeoutMs", timeoutMs, 100, 600_000);
  return createBroker(() => natsDriver({ ...options, shards, leaseMs, timeoutMs }), options);
}

type Settings = NatsOptions & Required<Pick<NatsOptions, "shards" | "leaseMs" | "timeoutMs">>;

function natsDriver(options: Settings): BrokerDriver {
  const { shards, leaseMs, timeoutMs, prefetch, prefix = "sagascope" } = options;
  const nats = jetStreamConnection(options);
  const { use } = nats;
  const domain = domainOf(options);
  const streamOf = (topic: string) => `${prefix}_${natsName(topic)}`;
  const consumers = perShard(shards, (shard) => `shard-${shard}`);
  const subjectOf = (topic: string, shard: number) => `${prefix}.${topic}.${shard}`;
  const checkPrefix = async ({ connection, manager }: NatsParts, topic: string): Promise<void> => {
    const inDomain = domain ?? serverDomainOf(connection);
    if (inDomain !== undefined && options.prefix === undefined)
      await refuseDefaultPrefix(await manager(), streamOf(topic), inDomain);
  };

  const topics = createTopicCache((topic, isRepair) =>
    use(async (parts) => {
      const manager = await parts.manager();
      const wanted = {
        topic,
        shards,
        leaseMs,
        prefetch,
        stream: streamOf(topic),
        subjectPrefix: `${prefix}.${topic}`,
        replicas: options.replicas ?? 1,
      };
      if (options.createsTopics !== false) {
        if (!isRepair) await checkPrefix(parts, topic);
        return makeNatsTopic(manager, wanted, isRepair);
      }
      // Report only a configuration mismatch: a publisher may use a stream with another name or in another account,
      // which cannot be inspected.
      await checkNatsTopic(manager, wanted).catch((error: unknown) => {
        if (error instanceof InvalidConfigError) throw error;
      });
    }),
  );

  const publish: BrokerDriver["publish"] = async ({ topic, subject, body, contentType }) => {
    await topics.ensure(topic);
    const target = subjectOf(topic, shardOfSubject(subject, shards));
    await nats.publish(target, body, [["content-type", contentType]]);
  };

  return {
    name: NAME,
    capabilities: {
      delaysAlone: "one batch per shard is in flight, so a delay holds up its whole shard",
      countsRedeliveries:
        prefetch === 1 || "retries of a prefetched message are counted in the consumer's memory",
      survivesRestart: true,
    },
    async publish(message) {
      try {
        await publish(message);
      } catch (error) {
        // Recheck the topic after an outage too: if the subject has a core NATS subscriber, a missing stream shows only
        // as a timeout.
        if (isOutage(error)) topics.forget(message.topic);
        if (!isStreamMissing(error)) throw error;
        await publish(message);
      }
    },
    open(topic, inflow) {
      const stream = streamOf(topic);
      const closed = new AbortController();
      const source = createNatsSource(inflow, {
        use,
        consumers,
        ownsConsumers: options.createsTopics !== false,
        prefetch,
        leaseMs,
        timeoutMs,
        stream,
        ensure: () => topics.ensure(topic),
        onMissing: () => topics.forget(topic),
      });
      void moveStrayMessages(
        nats,
        { stream, shards, subjectPrefix: `${prefix}.${topic}` },
        closed.signal,
      );
      return {
        ...source,
        close() {
          closed.abort();
          return source.close();
        },
      };
    },
    existing: natsExisting(nats, { leaseMs, timeoutMs, domain }, (stream) =>
      stream.startsWith(`${prefix}_`),
    ),
    async checkTopic(topic) {
      if (options.createsTopics === false) return; // with `createsTopics: false`, the topic may use a stream of any name
      await use((parts) => checkPrefix(parts, topic));
      const wanted = { topic, stream: streamOf(topic), subjectPrefix: `${prefix}.${topic}` };
      await nats.manage(`topic '${topic}'`, (manager) => requireFreeSubjects(manager, wanted));
    },
    layoutOf: (topic) => ({
      protocol: "nats",
      addresses: perShard(shards, (shard) => subjectOf(topic, shard)),
      stream: streamOf(topic),
      consumers,
      ...(domain !== undefined && { domain }),
    }),
    createTopics: async (names) => {
      for (const name of names) await topics.ensure(name);
    },
    ping: () =>
      use(async ({ connection, manager }) => {
        await withinTime({ timeoutMs }, () => connection.flush());
        if (domain === undefined) return;
        // A leaf node answers even if it cannot reach the domain.
        await (await manager()).getAccountInfo().catch((error: unknown) => {
          if (!isDenied(error)) throw error;
        });
      }),
    close: nats.close,
  };
}
