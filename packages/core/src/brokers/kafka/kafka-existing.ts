import { checkAddress } from "../broker-address.ts";
import type { ExistingDriver } from "../broker-driver.ts";
import { createdKafkaGroup } from "../created-resource.ts";
import { withContentType } from "../existing-endpoints.ts";
import { createTopicCache } from "../topic-cache.ts";
import type { KafkaConnection } from "./kafka-connection.ts";
import { NAME } from "./kafka-errors.ts";
import { checkKafkaReading } from "./kafka-permissions.ts";
import { findReplicaWarnings } from "./kafka-replicas.ts";
import type { KafkaShare } from "./kafka-share.ts";

/**
 * The driver for existing topics. Each topic is looked up before its first use, because a server may auto-create any
 * topic that a request names.
 */
export function kafkaExisting(
  kafka: KafkaConnection,
  replicas: number | undefined,
  share?: KafkaShare,
): ExistingDriver {
  const check = async (topic: string) => void (await kafka.partitionsOf(topic));
  const found = createTopicCache(check);
  return {
    input(address, ownGroup) {
      checkAddress(NAME, address, [[["topic"], ["group", "dedicated", "startAt"]]]);
      const { topic = "", group: named = `${ownGroup}.${topic}` } = address;
      const group = share?.groupOf(named) ?? named;
      return {
        effect: `reads through consumer group '${group}'`,
        created: address.group === undefined ? createdKafkaGroup(kafka.servers, group) : undefined,
        layout: { protocol: "kafka", addresses: [topic], group },
        async check() {
          const partitions = await kafka.partitionsOf(topic);
          await share?.checkPartitions(topic, partitions);
        },
        findWarnings: () => findReplicaWarnings(kafka, topic, replicas),
        checkPermissions: () => checkKafkaReading(kafka, { topic, group }),
        group: kafka.groupOf({ topic, group, share }, address.startAt),
        open: (inflow, startGroup) =>
          kafka.consume(inflow, {
            topic,
            group,
            share,
            async ensure() {
              await found.ensure(topic);
              await startGroup?.();
            },
            onMissing: () => found.forget(topic),
          }),
      };
    },
    output(address) {
      checkAddress(NAME, address, [[["topic"]]]);
      const { topic = "" } = address;
      return {
        layout: { protocol: "kafka", addresses: [topic] },
        check: () => check(topic),
        findWarnings: () => findReplicaWarnings(kafka, topic, replicas),
        async publish(message) {
          await found.ensure(topic);
          const headers = withContentType(message).map(([name, value]) => ({ [name]: value }));
          const record = { key: message.subject, value: Buffer.from(message.body), headers };
          await kafka.produce(topic, record).catch((error: unknown) => {
            found.forget(topic);
            throw error;
          });
        },
      };
    },
  };
}
