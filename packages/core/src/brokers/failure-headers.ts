import type { RawMessage } from "../envelope/messages/raw-message.ts";
import { FRAMEWORK_FAILURE_HEADERS } from "./framework-failure.ts";
import { KAFKA_FAILURE_HEADERS } from "./kafka/kafka-failure-headers.ts";
import { SPRING_FAILURE_HEADERS } from "./rabbitmq/frameworks/spring.ts";

const FAILURE_HEADERS = [
  FRAMEWORK_FAILURE_HEADERS,
  KAFKA_FAILURE_HEADERS,
  SPRING_FAILURE_HEADERS,
  // RabbitMQ's record of a rejection or a delay queue, and Symfony Messenger's of a retry.
  /^x-death$|\\RedeliveryStamp$/,
];

/**
 * Whether a message's headers record an earlier failure or delay. That alone does not make it a retry, because services
 * copy headers to the messages that they publish.
 */
export function hasFailureHeaders({ rawHeaders }: RawMessage): boolean {
  return rawHeaders.some(([name]) => FAILURE_HEADERS.some((pattern) => pattern.test(name)));
}
