import type { SetupWarning } from "../../kernel/setup-warning.ts";
import type { KafkaConnection } from "./kafka-connection.ts";

/**
 * Warn of a topic with one replica, on which `acks=all` waits for a single node. Finds nothing if the topic is missing or the
 * server does not answer, which other checks report.
 *
 * @param declared - the broker's option `replicas`, by which a user accepts a single replica
 */
export async function findReplicaWarnings(
  kafka: KafkaConnection,
  topic: string,
  declared?: number,
): Promise<readonly SetupWarning[]> {
  if (declared === 1) return [];
  const replicas = await kafka
    .use((producer) => producer.countReplicas(topic))
    .catch(() => undefined);
  if (replicas !== 1) return [];
  return [
    {
      found: `Kafka topic '${topic}' has one replica, so it is unavailable while its node restarts, and can lose confirmed records if that node fails`,
      advice:
        "raise its replication factor to 3 with kafka-reassign-partitions, or accept the risk with the option 'replicas: 1'",
    },
  ];
}
