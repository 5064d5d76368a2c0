import type { ExpiredMessages } from "../brokers/broker-driver.ts";
import { logLoss } from "../brokers/connection-watch.ts";
import type {
  DeadLetterQueue,
  DeadLetterReader,
  FailedMessage,
} from "../brokers/dead-letter-queue.ts";
import { isOutage } from "../brokers/errors.ts";
import type { LetterCapture } from "../dead-letters/capture.ts";
import { type ImportContext, importedLetter } from "../dead-letters/imported-letter.ts";
import type { NewDeadLetter } from "../dead-letters/letter.ts";
import type { Clock } from "../kernel/clock.ts";
import { watchDestination } from "../kernel/destination-outage.ts";
import { exponentialDelayMs } from "../kernel/exponential-delay.ts";
import { upToWeight } from "../kernel/group-calls.ts";
import { readBytesOf } from "../kernel/in-flight-bytes.ts";
import type { Logger } from "../kernel/logger.ts";
import { sleep } from "../kernel/wait.ts";
import type { LaneStore } from "../ports/engine-store.ts";
import { settleOnly } from "../ports/step-commit.ts";
import type { DeadLetterSourceDefinition } from "../projects/dead-letter-source.ts";
import type { ReadOutcomes } from "./input-watch.ts";

const BACKOFF = { baseMs: 100, factor: 2, maxMs: 5_000 };
/**
 * How long empty reads prove nothing after the broker refused an acknowledgement. The batch is redelivered within this
 * time, unless another worker has imported it.
 */
const REFUSED_ACK_MS = 60_000;

export interface ImportOptions {
  readonly project: string;
  readonly source: DeadLetterSourceDefinition;
  readonly intakes?: ImportContext["intakes"];
  readonly queue: DeadLetterQueue;
  readonly lanes: Pick<LaneStore, "commit">;
  readonly capture: LetterCapture;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly outcomes: ReadOutcomes;
  /** Whether an earlier worker has read the source. */
  readonly hasRunBefore?: () => Promise<boolean>;
  /** The size of the messages in one commit; by default derived from the heap's limit. */
  readonly bytesMax?: number;
}

/**
 * Import a source's messages until the signal is aborted, one batch at a time. A batch is acknowledged only after it is committed.
 * Never rejects: failures are logged and retried with backoff.
 */
export async function importDeadLetters(
  options: ImportOptions,
  signal: AbortSignal,
): Promise<void> {
  const { project, source, intakes, queue, lanes, capture, clock, logger, outcomes } = options;
  const about = { source: source.name, broker: queue.kind, queue: queue.name };
  const broker = watchDestination(logger, "a dead-letter source", about);
  const database = watchDestination(logger, "a dead-letter source's database", about);
  const origin = { broker: queue.kind, from: queue.name };
  let failures = 0;
  let ackRefusedAtMs = -Infinity;

  /**
   * Commit a batch, retrying for as long as the database is down. The batch is not requeued, because that would use up
   * a quorum queue's delivery limit.
   */
  const commit = async (deadLetters: readonly NewDeadLetter[]): Promise<void> => {
    for (let attempt = 1; ; attempt += 1) {
      try {
        await lanes.commit([
          settleOnly({ machineId: source.name, subject: "" }, [], { deadLetters }),
        ]);
        return database.worked();
      } catch (error) {
        database.failed(error);
        outcomes.failed(error);
        if (signal.aborted) throw error;
        await sleep(exponentialDelayMs(BACKOFF, attempt), { signal });
      }
    }
  };

  const fitting = upToWeight<FailedMessage>(
    ({ message }) => message.body.byteLength,
    options.bytesMax ?? readBytesOf(),
  );
  /** Bodies are outside the heap, but sealing and writing them makes copies on it. */
  const commitInParts = async (batch: readonly FailedMessage[]): Promise<void> => {
    const context = { project, source, intakes, queue: origin, capture, at: clock.now() };
    for (const rest = [...batch]; rest.length > 0; ) {
      const part = rest.splice(0, fitting(rest).length);
      await commit(part.map((failed) => importedLetter(failed, context)));
    }
  };

  const acknowledge = async (reader: DeadLetterReader): Promise<void> => {
    try {
      await reader.ack();
      ackRefusedAtMs = -Infinity;
    } catch (error) {
      if (!isOutage(error)) ackRefusedAtMs = performance.now();
      throw error;
    }
  };

  const onExpired = (loss: ExpiredMessages): void => {
    logLoss(logger, about, loss);
    outcomes.expired(loss);
  };

  const drain = async (reader: DeadLetterReader): Promise<void> => {
    for (let isLast = false; !isLast; ) {
      isLast = signal.aborted; // after an abort, read once more to collect messages that the broker has already sent
      const batch = await reader.read(signal);
      if (batch.length > 0) {
        await commitInParts(batch);
        await acknowledge(reader);
      } else if (signal.aborted || performance.now() - ackRefusedAtMs < REFUSED_ACK_MS) continue;
      const state = reader.state?.();
      if (state === "unproven") continue;
      broker.worked();
      if (state === "standby") outcomes.stoodBy();
      else outcomes.worked(batch.length);
      failures = 0;
    }
  };

  while (!signal.aborted) {
    let reader: DeadLetterReader | undefined;
    try {
      reader = await queue.open({ onExpired, hasRunBefore: options.hasRunBefore });
      await drain(reader);
    } catch (error) {
      if (!signal.aborted) for (const watch of [broker, outcomes]) watch.failed(error);
      failures += 1;
    }
    await reader?.close().catch(() => undefined);
    await sleep(exponentialDelayMs(BACKOFF, Math.max(1, failures)), { signal });
  }
}
