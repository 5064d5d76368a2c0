import type { Message } from "@aws-sdk/client-sqs";
import type { DeadLetterReader, FailedMessage } from "../dead-letter-queue.ts";
import type { SqsConnection } from "./sqs-connection.ts";
import { createDeleter } from "./sqs-delete.ts";
import { sqsFailure } from "./sqs-failure.ts";
import { LONG_POLL_S, PER_REQUEST, receiveMessages } from "./sqs-receive.ts";
import { detailsOf, headersOf } from "./sqs-source.ts";

/** The visibility timeout. It is renewed while a batch waits to be stored. */
const VISIBILITY_S = 10;
const RENEW_MS = 3_000;

/** The queue that a reader drains. */
export interface ReadQueue {
  readonly queue: string;
  readonly url: string;
  readonly timeoutMs: number;
  /** The origin to assume if SQS recorded none; see {@link sqsFailure}. */
  readonly onlySource: string | undefined;
}

/** Create a reader that long-polls the queue, and deletes messages when they are acknowledged. */
export function createSqsReader(
  sqs: SqsConnection,
  { queue, url, timeoutMs, onlySource }: ReadQueue,
): DeadLetterReader {
  const limit = () => ({ abortSignal: AbortSignal.timeout(timeoutMs) });
  let batch: readonly { readonly Id: string; readonly ReceiptHandle: string | undefined }[] = [];
  let renewal: NodeJS.Timeout | undefined;
  let stop: AbortSignal | undefined;
  const deleteMessage = createDeleter({ use: sqs.use, url: async () => url, timeoutMs });
  const hide = async (entries: typeof batch, VisibilityTimeout: number): Promise<void> => {
    if (entries.length === 0) return;
    const Entries = entries.map((entry) => ({ ...entry, VisibilityTimeout }));
    await sqs.use(({ sdk, client }) =>
      client.send(new sdk.ChangeMessageVisibilityBatchCommand({ QueueUrl: url, Entries }), limit()),
    );
  };
  const takeBatch = () => {
    clearInterval(renewal);
    const entries = [...batch];
    batch = [];
    return entries;
  };
  return {
    async read(signal) {
      takeBatch();
      if (signal.aborted) return [];
      stop = signal;
      const poll = { url, max: PER_REQUEST, waitS: LONG_POLL_S, visibleS: VISIBILITY_S };
      const messages = await receiveMessages(sqs.use, { ...poll, timeoutMs });
      batch = messages.map(({ ReceiptHandle }, at) => ({ Id: String(at), ReceiptHandle }));
      // Ignore a failed renewal: the message is then redelivered, and recognised by its id.
      const renew = () => hide(batch, VISIBILITY_S).catch(() => undefined);
      if (batch.length > 0) renewal = setInterval(renew, RENEW_MS).unref();
      return messages.map((message) => failedMessageOf(message, queue, onlySource));
    },
    async ack() {
      const endMs = performance.now() + VISIBILITY_S * 1_000;
      const mayRepeat = () => performance.now() < endMs && !stop?.aborted;
      // The batch's renewal continues until it is deleted.
      const deletes = batch.map(({ ReceiptHandle = "" }) =>
        deleteMessage(ReceiptHandle, mayRepeat),
      );
      await Promise.all(deletes).finally(takeBatch);
    },
    close: () => hide(takeBatch(), 0),
  };
}

function failedMessageOf(received: Message, queue: string, onlySource?: string): FailedMessage {
  const { MessageId, Body = "", Attributes = {} } = received;
  const message = { body: Buffer.from(Body), headers: headersOf(received), ...detailsOf(received) };
  return {
    ...sqsFailure(message, queue, onlySource),
    message,
    id: `${MessageId} ${Attributes.SentTimestamp}`,
    messageId: MessageId,
  };
}
