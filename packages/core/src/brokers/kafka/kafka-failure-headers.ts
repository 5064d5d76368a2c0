import type { HeaderValue, RawHeaders } from "../../envelope/messages/raw-message.ts";
import type { Failure } from "../dead-letter-queue.ts";
import { javaRootCause, withRootCause } from "../java-causes.ts";
import { textHeaders, textOf } from "../raw-headers.ts";

/** Matches the headers that the {@link FORMATS} add to a failed record. */
export const KAFKA_FAILURE_HEADERS =
  /^(kafka_(dlt-|original-|exception-|key-exception-)|retry_topic-|__(connect|streams)\.errors\.|x-original-(topic|partition|offset|timestamp|timestamp-type)$|x-exception-(fqcn|message|stacktrace)$|(dead-letter|delayed-retry)-(topic|partition|offset|reason|cause|(exception|cause)-class-name)$|delayed-retry-(count|(original|first-processing)-timestamp)$|deserialization-failure-)/;

type ErrorReader = (rawHeaders: RawHeaders) => Failure["error"] | undefined;

/** How a framework records a failure in a record's headers. */
export interface FailureFormat {
  /** Followed by `topic`, `partition`, `offset` and perhaps `timestamp`, it names the failed record's position. */
  readonly prefix: string;
  /** Which of several positions is the origin. */
  readonly origin: "first" | "last";
  /** Whether the framework puts its headers before the record's own. */
  readonly prepends?: true;
  /** Whether the dead letter gets the failed record's timestamp, which then is not the time of the failure. */
  readonly copiesTimestamp?: true;
  readonly errorOf: ErrorReader;
}

/** Spring Kafka's retry topics. The first position is the origin, and any others are in retry topics. */
export const SPRING_RETRY: FailureFormat = {
  prefix: "kafka_original-",
  origin: "first",
  errorOf: springError("kafka_"),
};

const FORMATS: readonly FailureFormat[] = [
  SPRING_RETRY,
  { prefix: "kafka_dlt-original-", origin: "last", errorOf: springError("kafka_dlt-") },
  { prefix: "x-original-", origin: "last", errorOf: cloudStreamError },
  {
    prefix: "__connect.errors.",
    origin: "last",
    copiesTimestamp: true,
    errorOf: javaError("__connect.errors.exception.", "class.name"),
  },
  {
    prefix: "__streams.errors.",
    origin: "last",
    copiesTimestamp: true,
    errorOf: javaError("__streams.errors.", "exception"),
  },
  // Quarkus's two failure strategies. The newest headers come first, so the last of a retry chain is its origin.
  {
    prefix: "dead-letter-",
    origin: "first",
    prepends: true,
    errorOf: quarkusError("dead-letter-"),
  },
  {
    prefix: "delayed-retry-",
    origin: "last",
    prepends: true,
    errorOf: quarkusError("delayed-retry-"),
  },
];

/** The headers of a record's latest failure. */
export interface RecordedFailure {
  readonly format: FailureFormat;
  /** Whether another format's headers name another topic, and may as well be the latest. */
  readonly isAmbiguous: boolean;
  /** A part of the failed record's position. */
  position(
    part: "topic" | "partition" | "offset" | "timestamp" | "consumer-group",
  ): HeaderValue | undefined;
}

/**
 * Find the headers of a record's latest failure. Services copy headers to the records that they publish, so a record
 * may also have those of another record's failure.
 */
export function findRecordedFailure(rawHeaders: RawHeaders): RecordedFailure | undefined {
  const indexOf = ({ prefix, prepends }: FailureFormat): number => {
    const isTopic = ([name]: RawHeaders[number]) => name === `${prefix}topic`;
    return prepends ? rawHeaders.findIndex(isTopic) : rawHeaders.findLastIndex(isTopic);
  };
  const positionIn =
    ({ prefix, origin }: FailureFormat): RecordedFailure["position"] =>
    (part) =>
      rawHeaders
        .filter(([name]) => name === `${prefix}${part}`)
        .at(origin === "first" ? 0 : -1)?.[1];
  const present = FORMATS.filter((format) => indexOf(format) >= 0).sort(
    (one, other) => indexOf(one) - indexOf(other),
  );
  const prepended = present.find(({ prepends }) => prepends);
  const appended = present.findLast(({ prepends }) => !prepends);
  const format = appended ?? prepended;
  if (format === undefined) return undefined;
  const topicIn = (one: FailureFormat) => textOf(positionIn(one)("topic"));
  return {
    format,
    isAmbiguous: prepended !== undefined && topicIn(prepended) !== topicIn(format),
    position: positionIn(format),
  };
}

/** The error in the headers of `latest`, or else in those of any other format. */
export function findRecordedError(
  rawHeaders: RawHeaders,
  latest: FailureFormat | undefined,
): Failure["error"] | undefined {
  return (
    latest?.errorOf(rawHeaders) ??
    FORMATS.map(({ errorOf }) => errorOf(rawHeaders)).find((error) => error !== undefined)
  );
}

function errorFrom(name?: string, message?: string, stack?: string): Failure["error"] | undefined {
  if ((name ?? message) === undefined) return undefined;
  return withRootCause({ name: name ?? "Error", message: message ?? "no message recorded", stack });
}

/** A record whose key cannot be deserialized has only the `key-exception` headers. */
function springError(prefix: string): ErrorReader {
  return (rawHeaders) => {
    const headers = textHeaders(rawHeaders);
    const read = (kind: string) => {
      const header = (name: string) => headers[`${prefix}${kind}-${name}`];
      const name = header("cause-fqcn") ?? header("fqcn");
      return errorFrom(name, header("message"), header("stacktrace"));
    };
    return read("exception") ?? read("key-exception");
  };
}

/** Spring Cloud Stream records the same wrapper exception for every failure, so only the root cause is used. */
function cloudStreamError(rawHeaders: RawHeaders): Failure["error"] | undefined {
  const headers = textHeaders(rawHeaders);
  const stack = headers["x-exception-stacktrace"];
  const root = javaRootCause(stack);
  return root === undefined
    ? errorFrom(headers["x-exception-fqcn"], headers["x-exception-message"], stack)
    : errorFrom(root.name, root.message, stack);
}

function javaError(prefix: string, classHeader: string): ErrorReader {
  return (rawHeaders) => {
    const last = (name: string) =>
      textOf(rawHeaders.findLast(([found]) => found === `${prefix}${name}`)?.[1]);
    return errorFrom(last(classHeader), last("message"), last("stacktrace"));
  };
}

/** Quarkus records no stack trace, but the exception's direct cause. */
function quarkusError(prefix: string): ErrorReader {
  return (rawHeaders) => {
    const isReason = ([name]: RawHeaders[number]) => name === `${prefix}reason`;
    const first = rawHeaders.findIndex(isReason);
    if (first < 0) return undefined;
    // Stop at the previous failure's reason, because only that failure may have had a cause.
    const previous = rawHeaders.findIndex((header, at) => at > first && isReason(header));
    const latest = previous < 0 ? rawHeaders : rawHeaders.slice(0, previous);
    const header = (name: string) =>
      textOf(latest.find(([found]) => found === `${prefix}${name}`)?.[1]);
    const error = errorFrom(header("exception-class-name"), header("reason"));
    const cause = errorFrom(header("cause-class-name"), header("cause"));
    return error && cause ? { ...error, cause } : error;
  };
}
