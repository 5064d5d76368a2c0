import { deadLetterAdapterOfUrl } from "../brokers/dead-letter-adapter-of-url.ts";
import type {
  CopySetting,
  DeadLetterAdapter,
  DeadLetterQueue,
} from "../brokers/dead-letter-queue.ts";
import type { MessageField } from "../brokers/message-field.ts";

/** Another service's dead-letter queue, whose messages are imported as dead letters. Give `url` and `queue`, or `adapter`. */
export interface DeadLetterSourceDefinition {
  /**
   * The source's name. It is shown as the consumer of the source's dead letters, and is needed to replay them: do not
   * rename the source while any are open.
   */
  readonly name: string;
  /** `amqp://`, `sqs://<region>`, `kafka://`, `nats://`, or `redis://` for BullMQ. */
  readonly url?: string | undefined;
  /** The dead-letter queue or topic, the NATS stream of advisories, or the BullMQ queue. */
  readonly queue?: string;
  /** An alternative to `queue`: creates one source per queue, named `<name>.<queue>`, with the same settings. */
  readonly queues?: readonly string[];
  /** A custom adapter, for an outbox table or for client settings that a URL cannot hold. */
  readonly adapter?: DeadLetterAdapter;
  /**
   * The field that holds the business key; default a CloudEvent's subject, or the key of a Kafka record, SQS group or
   * outbox row.
   */
  readonly subjectFrom?: MessageField;
  /** A prefix for the subject: `order-` turns the id 42 into `order-42`. */
  readonly subjectPrefix?: string;
  /** The field that holds the correlation id. Default: the broker's or framework's own field. */
  readonly correlationIdFrom?: MessageField;
  /** The field that holds the message type. Default: the broker's or framework's own field. */
  readonly typeFrom?: MessageField;
  /**
   * The field that holds the error's text or stack trace. If it is a header, that header is removed from replays.
   * Default: the broker's or framework's own field.
   */
  readonly errorFrom?: MessageField;
  /**
   * The field that holds a unique message id, used to recognise redeliveries. Default: the broker's or framework's own
   * field.
   */
  readonly idFrom?: MessageField;
  /**
   * The field that names the queue, topic or subject where the message failed. Default: the broker's or framework's own
   * field.
   */
  readonly destinationFrom?: MessageField;
  /** Replay every message to this queue, topic or subject, even if the message names another destination. */
  readonly replayTo?: string;
  /** Replay a message that names no destination to this queue, topic or subject. */
  readonly replayFallback?: string;
  /** Headers to remove from replays, such as a retry counter. Case-insensitive; a trailing `*` matches any suffix. */
  readonly dropHeaders?: readonly string[];
  /** The destinations that a message may name; a trailing `*` matches any suffix. Default: any on the same broker. */
  readonly allowedDestinations?: readonly string[];
  /** Import without removing messages from the service's queue. Rejected for brokers that cannot do this. With the embedded database, removing them needs `false`. */
  readonly copy?: CopySetting | false;
  /** Start the worker even if the queue does not exist, and keep checking for it. */
  readonly optional?: boolean;
  /** Stop importing. Replays still work, and messages can be put back. */
  readonly paused?: boolean;
}

/** Open a source's queue. It connects on first use, and the caller must close it. */
export function openDeadLetterQueue(
  project: string,
  { name, adapter, url = "", queue = "", copy }: DeadLetterSourceDefinition,
): DeadLetterQueue {
  const open = adapter ?? deadLetterAdapterOfUrl(url, queue);
  return open(`sagascope.${project}.${name}`, { copy: copy || undefined });
}

/** Whether a source's allow-list admits a destination that a message names. */
export function allowsDestination(source: DeadLetterSourceDefinition, name: string): boolean {
  return source.allowedDestinations?.some((pattern) => matches(pattern, name)) ?? true;
}

/**
 * Whether a source's replays omit a header. The `errorFrom` header is always omitted, because an old error would
 * otherwise be read as the cause of the next failure.
 */
export function dropsHeader(source: DeadLetterSourceDefinition, name: string): boolean {
  const { dropHeaders = [], errorFrom } = source;
  const error = typeof errorFrom === "object" && "header" in errorFrom ? [errorFrom.header] : [];
  return [...dropHeaders, ...error].some((one) => matches(one.toLowerCase(), name.toLowerCase()));
}

function matches(pattern: string, name: string): boolean {
  return pattern.endsWith("*") ? name.startsWith(pattern.slice(0, -1)) : name === pattern;
}

/** Why a replay to this destination would loop; undefined if it would not. */
export function problemOfLoop(
  source: DeadLetterSourceDefinition,
  queue: DeadLetterQueue,
  destination: string | undefined,
): string | undefined {
  return destination === undefined || destination !== queue.ownDestination
    ? undefined
    : `'${destination}' is the dead-letter queue of source '${source.name}', so a replay would be imported again`;
}
