import type { RawMessage } from "../../envelope/messages/raw-message.ts";
import { isBytes } from "../../kernel/realm.ts";
import { type Failure, unrecordedError } from "../dead-letter-queue.ts";
import { countOf, textOf, timeOf } from "../raw-headers.ts";

/**
 * Matches the headers that Spring Kafka, its retry topics, Spring Cloud Stream and Kafka Connect add to a failed
 * record.
 */
export const KAFKA_FAILURE_HEADERS =
  /^(kafka_(dlt-|original-|exception-|key-exception-)|retry_topic-|__connect\.errors\.|x-original-(topic|partition|offset|timestamp|timestamp-type)$|x-exception-(fqcn|message|stacktrace)$)/;

/** A {@link Failure}, with the partition where it happened. */
export interface KafkaFailure extends Failure {
  readonly partition?: number;
}

type Headers = RawMessage["headers"];
type RecordedError = Partial<Failure["error"]>;

/** Why and where a record failed, according to the headers of Spring Kafka, Spring Cloud Stream or Kafka Connect. */
export function kafkaFailure(message: RawMessage, topic: string): KafkaFailure {
  const { rawHeaders, headers, properties } = message;
  const first = (name: string) => rawHeaders.find(([key]) => key === name)?.[1];
  const last = (name: string) => rawHeaders.findLast(([key]) => key === name)?.[1];
  // Spring Kafka appends a set of headers at each retry topic: the first names the origin, the last the latest error.
  const origin = (name: string) =>
    first(`kafka_original-${name}`) ??
    first(`kafka_dlt-original-${name}`) ??
    last(`x-original-${name}`) ??
    last(`__connect.errors.${name}`);
  const error = [
    springError(headers, "exception"),
    springError(headers, "key-exception"),
    cloudStreamError(headers),
    connectError(headers),
  ].find((found) => (found.name ?? found.message) !== undefined);
  // This header holds the number of the next attempt, even on a record that was sent to the dead-letter topic.
  const nextAttempt = int32Of(last("retry_topic-attempts"));
  // Use the record's timestamp as the failure time only for Spring. Kafka Connect copies the original record's
  // timestamp, and an unknown producer may too.
  const isFromSpring = textOf(origin("topic")) !== headers["__connect.errors.topic"];
  const { timestamp } = properties;
  return {
    origin: textOf(origin("topic")),
    partition: countOf(origin("partition")) ?? int32Of(origin("partition")),
    error:
      error === undefined
        ? unrecordedError(topic)
        : {
            name: error.name ?? "Error",
            message: error.message ?? "no message recorded",
            stack: error.stack,
          },
    attempts: nextAttempt === undefined ? undefined : Math.max(1, nextAttempt - 1),
    failedAt: isFromSpring && typeof timestamp === "number" ? timeOf(timestamp) : undefined,
    type: headers.ce_type ?? headers.__TypeId__,
    messageId: headers.ce_id,
    correlationId: headers.ce_correlationid ?? headers.correlation_id,
  };
}

/**
 * Read the error from Spring Kafka's headers. A record whose key cannot be deserialized has only the `key-exception`
 * headers.
 */
function springError(headers: Headers, kind: "exception" | "key-exception"): RecordedError {
  const header = (name: string) =>
    headers[`kafka_dlt-${kind}-${name}`] ?? headers[`kafka_${kind}-${name}`];
  return {
    name: header("cause-fqcn") ?? header("fqcn"),
    message: header("message"),
    stack: header("stacktrace"),
  };
}

/**
 * Read the error from Spring Cloud Stream's headers. Its Kafka binder records the same wrapper exception for every
 * failure, so the root cause is read from the stack trace.
 */
function cloudStreamError(headers: Headers): RecordedError {
  const stack = headers["x-exception-stacktrace"];
  const cause = [...(stack ?? "").matchAll(/^Caused by: ([\w.$]+)(?:: (.+))?/gm)].at(-1);
  return cause === undefined
    ? { name: headers["x-exception-fqcn"], message: headers["x-exception-message"], stack }
    : { name: cause[1], message: cause[2], stack };
}

function connectError(headers: Headers): RecordedError {
  const header = (name: string) => headers[`__connect.errors.exception.${name}`];
  return { name: header("class.name"), message: header("message"), stack: header("stacktrace") };
}

/** Spring writes numbers as big-endian bytes. */
function int32Of(value: unknown): number | undefined {
  const number = isBytes(value) && value.length === 4 && Buffer.from(value).readInt32BE();
  return number !== false && number >= 0 ? number : undefined;
}
