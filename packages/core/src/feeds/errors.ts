import { SagascopeError } from "../kernel/errors.ts";
import { isError } from "../kernel/realm.ts";

/**
 * The sink accepted only the start of a batch. The feed continues after the accepted events and attributes the failure to
 * the next one. The cause decides whether the failure counts as an attempt.
 */
export class BatchRefusedError extends SagascopeError {
  readonly code = "BATCH_REFUSED";
  readonly fault = "message";
  /** How many events from the start of the batch were accepted. */
  readonly accepted: number;

  constructor(accepted: number, cause: unknown) {
    super(`batch: ${accepted} event(s) taken, then ${describeCause(cause)}`, { cause });
    this.accepted = accepted;
  }
}

/** The sink did not respond to a batch in time. It may still have accepted it. */
export class SinkTimeoutError extends SagascopeError {
  readonly code = "SINK_TIMEOUT";
  readonly fault = "infrastructure";

  constructor(timeoutMs: number) {
    super(`sink: no answer within ${timeoutMs} ms`);
  }
}

/** The worker is stopping and no longer waits for the sink, which may still have accepted the batch. */
export class SinkAbandonedError extends SagascopeError {
  readonly code = "SINK_ABANDONED";
  readonly fault = "infrastructure";

  constructor() {
    super("sink: abandoned because the worker is stopping");
  }
}

/** A poison event: it crashed workers repeatedly, even when delivered alone, so it is not delivered again. */
export class DeadlyEventError extends SagascopeError {
  readonly code = "DEADLY_EVENT";
  readonly fault = "message";

  constructor(position: string) {
    super(
      `feed: the event at position ${position} crashes workers or blocks their event loop past the lease, even when delivered in isolation`,
    );
  }
}

/** A cursor refers to another stream's positions: the feed's topic changed, or the topic was renumbered. */
export class ForeignCursorError extends SagascopeError {
  readonly code = "FOREIGN_CURSOR";
  readonly fault = "caller";

  constructor(feed: string, problem: string) {
    super(
      `feed '${feed}': its cursor ${problem}; run 'sagascope feeds delete', or rename the feed`,
    );
  }
}

/** The feed is not registered: the project's worker has not run yet, or the name is wrong. */
export class UnknownFeedError extends SagascopeError {
  readonly code = "UNKNOWN_FEED";
  readonly fault = "caller";

  constructor(project: string, feed: string) {
    super(`feed '${feed}' of project '${project}' is not registered`);
  }
}

/** An operator's change to a feed was rejected; the message explains why. */
export class FeedOperationRefusedError extends SagascopeError {
  readonly code = "FEED_OPERATION_REFUSED";
  readonly fault = "caller";

  constructor(feed: string, problem: string) {
    super(`feed '${feed}': ${problem}`);
  }
}

/** No registered feed reads this topic. */
export class UnknownTopicError extends SagascopeError {
  readonly code = "UNKNOWN_TOPIC";
  readonly fault = "caller";

  constructor(topic: string) {
    super(`topic '${topic}' is not read by any registered feed`);
  }
}

function describeCause(cause: unknown): string {
  return isError(cause) ? `${cause.name}: ${cause.message}` : String(cause);
}
