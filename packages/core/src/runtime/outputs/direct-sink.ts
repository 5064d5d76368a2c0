import type { BatchResult } from "../../dispatcher/batches/batch-result.ts";
import { type Logger, redactingLogger } from "../../kernel/logger.ts";
import { redactErrorText } from "../../kernel/redaction/redactor.ts";
import { describeThrown } from "../../kernel/thrown.ts";
import type { DirectEvent, DirectSinkDefinition } from "../../projects/direct-sink.ts";

/** Passes the events that machines publish to a function, right after they are committed. */
export interface DirectSink {
  /** Pass this as the `onResult` hook of an engine or runner. */
  readonly onResult: (result: BatchResult) => void;
  /** Resolves when `publish` has finished with all events queued so far. */
  settled(): Promise<void>;
}

/** Options of a direct sink. `name` is used only in logs. */
export interface DirectSinkOptions extends Omit<DirectSinkDefinition, "name"> {
  readonly name?: string;
  readonly logger?: Logger;
}

const DEFAULT_WAITING_MAX = 1_000;

/**
 * A sink without an outbox, for tests and for notifications that may be missed. Events are delivered only after their
 * commit, so a rolled-back state is never announced. Delivery is at most once: an event is lost if the worker crashes
 * between the commit and the call, if the function throws, or if the function is too slow for `waitingMax`. Use a relay
 * for events that must arrive.
 *
 * It receives only the events of its own worker's machines, not external events or those published by operator actions.
 */
export function createDirectSink(options: DirectSinkOptions): DirectSink {
  const { name, publish, waitingMax = DEFAULT_WAITING_MAX } = options;
  const logger = redactingLogger(options.logger);
  const sink = name === undefined ? {} : { sink: name };
  const topics = options.topics === undefined ? undefined : new Set(options.topics);
  const lastBySubject = new Map<string, Promise<void>>();
  let waiting = 0;

  const logLost = ({ topic, envelope }: DirectEvent, why: string, error?: unknown): void =>
    logger.warn("an event was not delivered to a direct sink", {
      ...sink,
      topic,
      id: envelope.id,
      why,
      error: error === undefined ? undefined : maskedError(error, envelope),
    });

  const deliver = async (event: DirectEvent): Promise<void> => {
    try {
      await publish(event);
    } catch (error) {
      logLost(event, "the function threw", error);
    } finally {
      waiting -= 1;
    }
  };

  const enqueue = (event: DirectEvent): void => {
    if (topics?.has(event.topic) === false) return;
    if (waiting >= waitingMax) {
      logLost(event, `${waitingMax} events are already pending`);
      return;
    }
    waiting += 1;
    const subject = event.envelope.subject ?? "";
    const turn = (lastBySubject.get(subject) ?? Promise.resolve()).then(() => deliver(event));
    lastBySubject.set(subject, turn);
    void turn.then(() => {
      if (lastBySubject.get(subject) === turn) lastBySubject.delete(subject);
    });
  };

  return {
    onResult(result) {
      if (result.kind !== "committed") return;
      for (const event of result.plan.commit?.events ?? []) enqueue(event);
    },
    async settled() {
      await Promise.all(lastBySubject.values());
    },
  };
}

/** Mask an error before it is logged, because it may quote secrets from the event. */
function maskedError(error: unknown, known: unknown): object {
  const { name, message, stack } = describeThrown(error);
  return {
    name,
    message: redactErrorText(message, known),
    stack: stack && redactErrorText(stack, known),
  };
}
