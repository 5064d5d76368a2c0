import type { Timers } from "../kernel/clock.ts";
import type {
  FeedFunction,
  FeedRecord,
  FeedSink,
  FeedSinkContext,
  OpenFeedSink,
} from "../projects/feed.ts";
import { BatchRefusedError, SinkAbandonedError, SinkTimeoutError } from "./errors.ts";

/** How long a sink has to return after its call is aborted. */
const ABORT_GRACE_MS = 500;

/** A feed's sink, opened when it is first needed and closed once. */
export interface SinkInUse {
  /**
   * Deliver a batch, opening the sink first if necessary.
   *
   * @returns how many of the events the destination already had
   * @throws {SinkTimeoutError} on timeout, or the sink's own error
   */
  deliver(lineage: string, batch: readonly FeedRecord[]): Promise<number>;
  /** Abort the call in flight. */
  abort(): void;
  close(): Promise<void>;
}

export interface SinkInUseOptions {
  readonly sink: FeedSink | FeedFunction;
  readonly context: Omit<FeedSinkContext, "lineage">;
  readonly timeoutMs: number;
  readonly timers: Timers;
}

export function createSinkInUse({ sink, context, timeoutMs, timers }: SinkInUseOptions): SinkInUse {
  let opened: { readonly lineage: string; readonly sink: Promise<OpenFeedSink> } | undefined;
  let calling: AbortController | undefined;

  const close = async (): Promise<void> => {
    const closing = opened;
    opened = undefined;
    if (closing === undefined) return;
    const open = await closing.sink.catch(() => undefined); // a failure to open was already reported to the caller of `deliver`
    await open?.close();
  };

  const openOnce = async (lineage: string): Promise<OpenFeedSink> => {
    if (opened?.lineage !== lineage) await close();
    opened ??= { lineage, sink: openSink(sink, { ...context, lineage }) };
    try {
      return await opened.sink;
    } catch (error) {
      opened = undefined; // the next cycle retries
      throw error;
    }
  };

  return {
    async deliver(lineage, batch) {
      const call = new AbortController();
      const { signal } = call;
      calling = call;
      const cancel = timers.after(timeoutMs, () => call.abort(new SinkTimeoutError(timeoutMs)));
      const work = openOnce(lineage).then((opened) => opened.deliver(batch, { signal }));
      try {
        const { duplicates } = await orAborted(work, signal, timers);
        return duplicates;
      } catch (error) {
        throw signal.aborted ? withReason(error, signal.reason) : error;
      } finally {
        cancel();
        calling = undefined;
      }
    },
    abort: () => calling?.abort(new SinkAbandonedError()),
    close,
  };
}

/** Replace an aborted call's error with the abort reason, keeping the progress that the sink reported. */
function withReason(error: unknown, reason: unknown): unknown {
  return error instanceof BatchRefusedError
    ? new BatchRefusedError(error.accepted, reason)
    : reason;
}

async function openSink(
  sink: FeedSink | FeedFunction,
  context: FeedSinkContext,
): Promise<OpenFeedSink> {
  if (typeof sink === "function") {
    return {
      deliver: async (batch, call) => {
        await sink(batch, call);
        return { duplicates: 0 };
      },
      close: async () => undefined,
    };
  }
  return await sink.open(context);
}

/**
 * The call's result, or the signal's reason. After an abort, the sink gets a grace period to report its progress and is
 * then abandoned.
 */
function orAborted<Result>(
  work: Promise<Result>,
  signal: AbortSignal,
  timers: Timers,
): Promise<Result> {
  return new Promise((resolve, reject) => {
    const leave = () => timers.after(ABORT_GRACE_MS, () => reject(signal.reason));
    signal.addEventListener("abort", leave, { once: true });
    work.then(resolve, reject);
  });
}
