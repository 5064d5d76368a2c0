import type { RawMessage } from "../../envelope/messages/raw-message.ts";
import { type Failure, unrecordedError } from "../dead-letter-queue.ts";
import { countOf, textOf } from "../raw-headers.ts";

/** What Spring Kafka, its retry topics and Kafka Connect add to a failed record. */
export const KAFKA_FAILURE_HEADERS =
  /^(kafka_(dlt-|original-|exception-)|retry_topic-|__connect\.errors\.)/;

/** A {@link Failure}, with the partition where it happened. */
export interface KafkaFailure extends Failure {
  readonly partition?: number;
}

/** Why and where a record failed, by the headers of Spring Kafka or Kafka Connect. */
export function kafkaFailure({ rawHeaders, headers }: RawMessage, topic: string): KafkaFailure {
  // Spring appends a set of headers at each hop: the first names the origin, the last the latest error.
  const first = (name: string) => rawHeaders.find(([key]) => key === name)?.[1];
  const origin = (name: string) =>
    first(`kafka_original-${name}`) ?? first(`kafka_dlt-original-${name}`);
  const spring = (name: string) =>
    headers[`kafka_dlt-exception-${name}`] ?? headers[`kafka_exception-${name}`];
  const connect = (name: string) => headers[`__connect.errors.${name}`];
  const name = spring("cause-fqcn") ?? spring("fqcn") ?? connect("exception.class.name");
  const message = spring("message") ?? connect("exception.message");
  return {
    origin: textOf(origin("topic")) ?? connect("topic"),
    partition: int32Of(origin("partition")) ?? countOf(connect("partition")),
    error:
      (name ?? message) === undefined
        ? unrecordedError(topic)
        : {
            name: name ?? "Error",
            message: message ?? "no message recorded",
            stack: spring("stacktrace") ?? connect("exception.stacktrace"),
          },
    attempts: int32Of(rawHeaders.findLast(([key]) => key === "retry_topic-attempts")?.[1]),
    type: headers.ce_type ?? headers.__TypeId__,
    messageId: headers.ce_id,
    correlationId: headers.ce_correlationid ?? headers.correlation_id,
  };
}

/** Spring writes numbers as big-endian bytes. */
function int32Of(value: unknown): number | undefined {
  const number =
    value instanceof Uint8Array && value.length === 4 && Buffer.from(value).readInt32BE();
  return number !== false && number >= 0 ? number : undefined;
}
