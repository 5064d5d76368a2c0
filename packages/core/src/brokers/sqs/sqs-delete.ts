import { exponentialDelayMs } from "../../kernel/exponential-delay.ts";
import { sleep } from "../../kernel/wait.ts";
import { BrokerNotReadyError, BrokerUnavailableError, isOutage } from "../errors.ts";
import type { SqsConnection } from "./sqs-connection.ts";
import { NAME } from "./sqs-errors.ts";
import { PER_REQUEST } from "./sqs-receive.ts";

const BACKOFF = { baseMs: 100, factor: 2, maxMs: 1_000 };

/** Repeat a request that is throttled or unanswered, with backoff and jitter, for as long as `mayRepeat` allows. */
export async function repeated(
  request: () => Promise<unknown>,
  mayRepeat: () => boolean,
): Promise<void> {
  for (let attempt = 1; ; attempt += 1) {
    try {
      await request();
      return;
    } catch (error) {
      if (!isOutage(error) || !mayRepeat()) throw error;
      await sleep(exponentialDelayMs(BACKOFF, attempt) * (0.5 + Math.random() / 2));
    }
  }
}

/** Delete a received message. A failed request is repeated while `mayRepeat` is true for any message in it. */
export type DeleteMessage = (receipt: string, mayRepeat: () => boolean) => Promise<void>;

interface Deletion {
  readonly receipt: string;
  readonly mayRepeat: () => boolean;
  readonly resolve: () => void;
  readonly reject: (error: unknown) => void;
}

interface DeleterParts {
  readonly use: SqsConnection["use"];
  readonly url: () => Promise<string>;
  readonly timeoutMs: number;
}

/** Combine the deletes of one turn of the event loop into batches, because SQS limits requests, not messages. */
export function createDeleter({ use, url, timeoutMs }: DeleterParts): DeleteMessage {
  const pending: Deletion[] = [];

  const deleteBatch = async (batch: readonly Deletion[]): Promise<void> => {
    let left = batch;
    const request = async (): Promise<void> => {
      const Entries = left.map(({ receipt }, at) => ({ Id: String(at), ReceiptHandle: receipt }));
      const QueueUrl = await url();
      // Check each entry, because a batch request returns 200 even when some of its entries fail.
      const { Failed = [] } = await use(({ sdk, client }) =>
        client.send(new sdk.DeleteMessageBatchCommand({ QueueUrl, Entries }), {
          abortSignal: AbortSignal.timeout(timeoutMs),
        }),
      );
      const again: Deletion[] = [];
      let problem = "";
      for (const [at, deletion] of left.entries()) {
        const failed = Failed.find(({ Id }) => Id === String(at));
        if (failed !== undefined) problem = `a message was not deleted: ${failed.Code}`;
        if (failed === undefined) deletion.resolve();
        else if (!failed.SenderFault || /Throttl/.test(failed.Code ?? "")) again.push(deletion);
        else deletion.reject(new BrokerNotReadyError(NAME, problem));
      }
      left = again;
      if (left.length > 0) throw new BrokerUnavailableError(NAME, problem);
    };
    try {
      await repeated(request, () => left.some(({ mayRepeat }) => mayRepeat()));
    } catch (error) {
      for (const { reject } of left) reject(error);
    }
  };

  const flush = (): void => {
    while (pending.length > 0) void deleteBatch(pending.splice(0, PER_REQUEST));
  };

  return (receipt, mayRepeat) =>
    new Promise((resolve, reject) => {
      if (pending.push({ receipt, mayRepeat, resolve, reject }) === 1) setImmediate(flush);
    });
}
