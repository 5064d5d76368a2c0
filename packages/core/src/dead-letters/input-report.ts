/**
 * One worker's report on an input: a dead-letter source or an intake. Times are relative to the report, so clocks need
 * not agree.
 */
export interface InputReport {
  readonly kind: "source" | "intake";
  readonly name: string;
  /** The kind of system, such as `rabbitmq`. */
  readonly broker: string;
  /** The queue, topic or stream. */
  readonly queue: string;
  /** The reader's state; `unknown` until its first attempt to read has ended, and while it is a standby. */
  readonly state: "reading" | "paused" | "failing" | "missing" | "unknown";
  readonly isOptional?: boolean;
  /** Whether `depth` includes messages that are already imported. */
  readonly countsImported?: boolean;
  /** Time since the broker last delivered messages, or responded while the reader was working. */
  readonly readAgoMs?: number;
  /** Time since the reader last had nothing left to import. */
  readonly caughtUpAgoMs?: number;
  /** How long the input has been `failing` or `missing`. */
  readonly failingMs?: number;
  /** The last error, with secrets masked. It is kept after recovery. */
  readonly error?: { readonly message: string; readonly agoMs: number };
  /** Set if that error is a message that cannot become a dead letter, because the worker has no seal key. */
  readonly needsSealKey?: boolean;
  /** Messages in the queue. Absent if the broker does not report it, or did not respond. */
  readonly depth?: number;
  /** Messages that the broker deleted unread, as found by this worker since it started. Absent if there are none. */
  readonly expired?: number;
  /** Time since this worker last found such messages. */
  readonly expiredAgoMs?: number;
  /** Set if messages may have been lost at the time of `expiredAgoMs`, because the input's exchange had been deleted. */
  readonly mayHaveLost?: boolean;
  /** Set if the other workers count the same messages in their `expired`. */
  readonly isExpiredFoundByAll?: boolean;
  /** Messages that an intake has stored without a subject since its worker started. Absent if they are few, or it or its topic has had one. */
  readonly withoutSubject?: number;
  /** Set if an intake has never received a message: when that was first recorded, in epoch milliseconds by the store's clock. */
  readonly silentSinceMs?: number;
  /** For how long timers have been waiting for an intake that is behind. */
  readonly timersHeldMs?: number;
  /** Set if timers wait, and the intake has made no progress for a minute. */
  readonly isStalled?: boolean;
  /** Time since this worker last fired a timer that had stopped waiting for the intake. */
  readonly timersFiredAgoMs?: number;
  /** Set once an observed intake's `decode` has found a subject. */
  readonly hasFoundSubject?: boolean;
}
