import type { RawMessage } from "../envelope/messages/raw-message.ts";
import type { JsonValue } from "../kernel/json.ts";
import type { SetupWarning } from "../kernel/setup-warning.ts";
import type { ExpiredMessages } from "./broker-driver.ts";
import type { CreatedResource } from "./created-resource.ts";

/**
 * A queue in which another service keeps its failed messages. Every implementation passes `deadLetterQueueContract`,
 * connects on first use and throws the common broker errors, such as `BrokerAddressMissingError` for a queue or
 * destination that does not exist.
 */
export interface DeadLetterQueue {
  /** The kind of system, such as `rabbitmq`. */
  readonly kind: string;
  /** The name of the queue, topic, stream or table. */
  readonly name: string;
  /** What importing does to the queue, as a clause for `doctor`'s output, such as `removes messages from the queue`. */
  readonly importEffect: string;
  /**
   * Whether importing leaves the service's dead letters where they are. A dead-letter source with `copy` requires this
   * to be true.
   */
  readonly leavesMessages?: boolean;
  /** True if a replay acts on the record of the latest failure, which must therefore replace the stored message. */
  readonly replaysLatestRecord?: boolean;
  /** The queue that copy mode creates at the broker, if it needs one. */
  readonly copyQueue?: string;
  /** What importing creates at the broker, which a worker reports when it starts. */
  readonly created?: CreatedResource | undefined;
  /** True if `inspect` also counts messages that are already imported, so that its count is not a backlog. */
  readonly countsImported?: boolean;
  /** The destination that delivers to this queue itself, if there is one. Replays to it are refused. */
  readonly ownDestination?: string;
  /** Check that the queue exists, without reading or creating anything. */
  inspect(): Promise<QueueInspection>;
  /**
   * Check, without delivering a message, that the account may import messages, put them back, and replay them to these
   * destinations.
   *
   * @returns one message for each operation that is denied or cannot be checked
   */
  checkPermissions?(destinations: readonly string[]): Promise<readonly string[]>;
  /**
   * Find resources that an earlier configuration of the source left at the broker, with advice on removing them.
   * Changes nothing.
   */
  findLeftovers?(): Promise<readonly { readonly found: string; readonly advice: string }[]>;
  /** Find faults in the queue's setup that cause no error, for a worker's log and `doctor`. Changes nothing. */
  findWarnings?(): Promise<readonly SetupWarning[]>;
  /** Start reading. Several readers may be open, in any process; a message may then reach more than one. */
  open(events?: {
    /** Called if the broker has deleted messages that were not imported. */
    readonly onExpired?: (loss: ExpiredMessages) => void;
    /** Whether an earlier worker has read the source. */
    readonly hasRunBefore?: (() => Promise<boolean>) | undefined;
  }): Promise<DeadLetterReader>;
  /** The origin of a stored message that had none when it was imported, if the broker can confirm one now. */
  findOrigin?(message: RawMessage): Promise<string | undefined>;
  /**
   * Whether a message's stored origin may be a wrong guess. If so, it is ignored, and `findOrigin` decides.
   */
  doubtsOrigin?(message: RawMessage): Promise<boolean>;
  /**
   * Why a stored message must not be replayed to any destination, such as that it is only a report of the message that
   * failed. Undefined if it can be replayed.
   */
  findRefusal?(message: RawMessage): string | undefined;
  /** Prepare sending a message to the consumer that failed. Sends nothing. */
  planReplay(
    message: RawMessage,
    destination: string,
    marker: string,
    options?: {
      /** Whether an operator changed the body. */
      readonly isEdited?: boolean;
      /** The message as it was imported, before any edit or removal of headers. */
      readonly original?: RawMessage;
      /** The routing key with which an intake received the same message, if that is known. */
      readonly findRoutingKey?: () => Promise<string | undefined>;
    },
  ): Promise<Redelivery>;
  /**
   * Why the replay at this {@link Redelivery.position} may not have been processed yet, as a clause such as
   * `40 messages are still waiting in queue 'billing'`; undefined if a consumer has taken it. A bulk job asks at the end of its
   * canary's wait, and pauses if there is a reason or the call throws.
   */
  findUnprocessed?(position: JsonValue): Promise<string | undefined>;
  /**
   * An id of the original message that is the same in every consumer's dead letter for it. Only for systems where a
   * replay reaches every consumer, so that one replay covers all of those dead letters. Undefined if the message lacks
   * that information.
   */
  identify?(message: RawMessage): string | undefined;
  /**
   * The current state of each message, in order. Only for systems where failed messages stay in place and other tools
   * can retry or remove them; such a queue gives each failure a `key`. Must throw if the states cannot be determined.
   */
  findStates?(messages: readonly RawMessage[]): Promise<readonly KeptState[]>;
  /** Prepare undoing the import of a message. Absent if importing leaves messages where they are. */
  planPutBack?(message: RawMessage, marker: string): Promise<Redelivery>;
  close(): Promise<void>;
}

/** The state of a failed message that stays in its queue. `retried` does not imply that the retry succeeded. */
export type KeptState = "failed" | "retried" | "removed";

/** What a broker reports about a dead-letter queue. */
interface QueueInspection {
  /**
   * The number of messages not yet imported. A queue that keeps imported messages and has no cursor counts all its
   * messages.
   */
  readonly messages?: number;
  /**
   * The number of messages in the service's own queue. Set only with a `copyQueue`, in which case `messages` counts the
   * copy queue.
   */
  readonly originals?: number;
  /** The number of consumers that compete for the queue's messages, including any running import. */
  readonly consumers?: number;
}

/**
 * Copy mode: import without removing anything. RabbitMQ needs the dead-letter exchange, and the routing keys that bind
 * the service's queue to it. `catchAll` allows the key `#`, which otherwise only a fanout exchange accepts.
 */
export type CopySetting =
  | true
  | {
      readonly exchange: string;
      readonly routingKeys?: readonly string[];
      readonly catchAll?: boolean;
    };

/** Makes a {@link DeadLetterQueue}. `consumer` is the name for a consumer group or durable consumer, where one is needed. */
export type DeadLetterAdapter = (
  consumer: string,
  options?: { readonly copy?: CopySetting },
) => DeadLetterQueue;

/** Reads failed messages in batches of bounded size. After an error, close the reader and open another. */
export interface DeadLetterReader {
  /**
   * The next batch; may be empty after a short wait. Once `signal` is aborted, returns only messages already requested.
   */
  read(signal: AbortSignal): Promise<readonly FailedMessage[]>;
  /**
   * For a reader whose `read` does not ask the broker each time: `unproven` until a fetch has succeeded, and `standby`
   * while the whole queue is assigned to other readers. Without this method, every read counts as a success.
   */
  state?(): "unproven" | "standby" | "reading";
  /** Acknowledge the last batch once it is stored. An unacknowledged batch is redelivered. */
  ack(): Promise<void>;
  close(): Promise<void>;
}

/** A message with the failure details that its queue recorded. */
export interface FailedMessage extends Failure {
  readonly message: RawMessage;
  /** Identifies this failure, so that a redelivery is not imported twice. Absent if the message has no usable id. */
  readonly id?: string;
  /** Whether the broker guarantees that this is not a redelivery, even if the id has been seen before. */
  readonly isFirstDelivery?: boolean;
  /** Identifies the message across failures, for systems where a replay cannot add a marker header. */
  readonly key?: string;
  /**
   * Set if copy mode reads a second queue: a digest that the copy and its original share, and whether this message is
   * the copy.
   */
  readonly twin?: { readonly content: string; readonly isCopy: boolean };
}

/** Failure details read from a dead letter's headers. All fields are untrusted. */
export interface Failure {
  /** The queue, topic or subject where the message failed. */
  readonly origin?: string;
  /** The consumer group or durable consumer that failed, if `origin` is a topic or subject. */
  readonly consumer?: string;
  readonly error: {
    readonly name: string;
    readonly message: string;
    readonly stack?: string;
    /** The innermost error, if this one wraps another. Different causes form different groups. */
    readonly cause?: { readonly name: string; readonly message: string };
  };
  readonly attempts?: number;
  readonly failedAt?: Date;
  readonly type?: string;
  readonly messageId?: string;
  readonly correlationId?: string;
}

/** A message that is ready to be sent to a destination that exists. */
export interface Redelivery {
  /** The destination for display, such as `queue 'billing'`. */
  readonly destination: string;
  /**
   * The number of consumers at the destination; undefined if the broker does not report it. A value of 0 pauses a bulk
   * job's canary.
   */
  readonly consumers?: number;
  readonly warnings: readonly string[];
  /** Why the consumer may discard or misread the message. A replay then needs force. */
  readonly risk?: string | undefined;
  /** The other consumers that would get the message, named as in a failure's `properties.consumer`. Unless they have failed too, the replay needs force. */
  readonly alsoReaches?: readonly string[];
  /** Why a bulk job's canary can pass without being processed. Only a dry run shows it. */
  readonly canaryWarning?: string;
  /** The body that the queue holds now, for systems where another tool can change a failed message in place. */
  readonly sourceBody?: Uint8Array;
  /** Exactly what `send` sends. */
  readonly message: RawMessage;
  /**
   * Send the message. Resolves once the broker has confirmed it. Throw a `BrokerRefusedError` only if the broker
   * certainly does not have the message; an error that proves nothing makes the replay's outcome `unknown`.
   */
  send(): Promise<void>;
  /**
   * Where the message is, for {@link DeadLetterQueue.findUnprocessed}. Called after `send`. The value is stored unmasked
   * in the replay's report, so it must not contain the message's data.
   */
  position?(): JsonValue;
}

/**
 * The header that carries a replay's `marker`, so that a message that fails again is added to its existing dead letter.
 */
export const MARKER_HEADER = "sagascope-replay";

/** The error of a message whose queue records none. */
export function unrecordedError(queue: string): Failure["error"] {
  return { name: "DeadLettered", message: `found in ${queue}, with no error recorded` };
}

/** The result of `findUnprocessed` for a broker that only counts a queue's waiting messages. */
export function backlogOf(queue: string, messages: number): string | undefined {
  if (messages === 0) return undefined;
  return `${messages} ${messages === 1 ? "message is" : "messages are"} still waiting in queue '${queue}'`;
}
