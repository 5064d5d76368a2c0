import type { RawMessage } from "../../envelope/messages/raw-message.ts";
import { isBytes } from "../../kernel/realm.ts";
import { findRecordedFailure } from "./kafka-failure-headers.ts";

/** The position of the record that failed, which is the same for every consumer group. Undefined if its headers have none. */
export function identifyKafkaRecord({ rawHeaders }: RawMessage): string | undefined {
  const recorded = findRecordedFailure(rawHeaders);
  if (recorded === undefined || recorded.isAmbiguous) return undefined;
  // The timestamp distinguishes a recreated topic.
  const [topic, partition, offset, timestamp] = (
    ["topic", "partition", "offset", "timestamp"] as const
  ).map((part) => hexOf(recorded.position(part)));
  return topic && partition && offset ? [topic, partition, offset, timestamp].join(" ") : undefined;
}

function hexOf(value: unknown): string {
  const bytes = typeof value === "string" ? Buffer.from(value) : value;
  return isBytes(bytes) ? Buffer.from(bytes).toString("hex") : "";
}
