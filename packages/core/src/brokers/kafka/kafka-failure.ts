import type { RawMessage } from "../../envelope/messages/raw-message.ts";
import { binaryHeaderNumber } from "../binary-header-number.ts";
import { type Failure, unrecordedError } from "../dead-letter-queue.ts";
import { countOf, textOf, timeOf } from "../raw-headers.ts";
import { findRecordedError, findRecordedFailure, SPRING_RETRY } from "./kafka-failure-headers.ts";

/** A {@link Failure}, with the partition where it happened. */
export interface KafkaFailure extends Failure {
  readonly partition?: number;
}

/** Why and where a record last failed, according to its framework's headers. */
export function kafkaFailure(message: RawMessage, topic: string): KafkaFailure {
  const { rawHeaders, headers, properties } = message;
  const recorded = findRecordedFailure(rawHeaders);
  const format = recorded?.format;
  const partition = recorded?.position("partition");
  // An unknown producer may have copied the failed record's timestamp too.
  const isDated = format !== undefined && !format.copiesTimestamp;
  const { timestamp } = properties;
  return {
    origin: recorded?.isAmbiguous ? undefined : textOf(recorded?.position("topic")),
    consumer: recorded?.isAmbiguous ? undefined : textOf(recorded?.position("consumer-group")),
    partition: countOf(binaryHeaderNumber(`${format?.prefix}partition`, partition) ?? partition),
    error: findRecordedError(rawHeaders, format) ?? unrecordedError(topic),
    attempts: format === SPRING_RETRY ? retryAttempts(message) : undefined,
    failedAt: isDated && typeof timestamp === "number" ? timeOf(timestamp) : undefined,
    type: headers.ce_type ?? headers.__TypeId__,
    messageId: headers.ce_id,
    correlationId: headers.ce_correlationid ?? headers.correlation_id,
  };
}

/** Spring's header holds the number of the next attempt, even on a record in the dead-letter topic. */
function retryAttempts({ rawHeaders }: RawMessage): number | undefined {
  const header = rawHeaders.findLast(([name]) => name === "retry_topic-attempts");
  const next = header && countOf(binaryHeaderNumber(...header));
  return next === undefined ? undefined : Math.max(1, next - 1);
}
