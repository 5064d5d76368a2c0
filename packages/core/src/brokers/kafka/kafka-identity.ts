import type { RawMessage } from "../../envelope/messages/raw-message.ts";
import { isBytes } from "../../kernel/realm.ts";

/** The prefixes under which Spring Kafka, Spring Cloud Stream and Kafka Connect record a failed record's position. */
const PREFIXES = ["kafka_original-", "kafka_dlt-original-", "x-original-", "__connect.errors."];

/** The position of the record that failed, which is the same for every consumer group. Undefined if its headers have none. */
export function identifyKafkaRecord({ rawHeaders }: RawMessage): string | undefined {
  for (const prefix of PREFIXES) {
    // Each retry topic appends a set of headers, and the first set names the origin. The timestamp distinguishes a
    // recreated topic.
    const [topic, partition, offset, timestamp] = ["topic", "partition", "offset", "timestamp"].map(
      (name) => hexOf(rawHeaders.find(([key]) => key === `${prefix}${name}`)?.[1]),
    );
    if (topic && partition && offset) return [topic, partition, offset, timestamp].join(" ");
  }
  return undefined;
}

function hexOf(value: unknown): string {
  const bytes = typeof value === "string" ? Buffer.from(value) : value;
  return isBytes(bytes) ? Buffer.from(bytes).toString("hex") : "";
}
