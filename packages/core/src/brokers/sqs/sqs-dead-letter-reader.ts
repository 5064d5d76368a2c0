import type { Message } from "@aws-sdk/client-sqs";
import type { DeadLetterReader, FailedMessage } from "../dead-letter-queue.ts";
import { BrokerNotReadyError } from "../errors.ts";
import type { SqsConnection } from "./sqs-connection.ts";
import { NAME } from "./sqs-errors.ts";
import { sqsFailure } from "./sqs-failure.ts";
import { LONG_POLL_S, receiveMessages } from "./sqs-receive.ts";
import { detailsOf, headersOf } from "./sqs-source.ts";

/** SQS's limit on the messages in one request. */
const BATCH_MAX = 10;
/**
 * The visibility timeout; short, so that an aborted poll hides messages only briefly. It is renewed while a batch waits
 * to be stored.
 */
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
    async read(interrupt) {
      takeBatch();
      const poll = { url, max: BATCH_MAX, waitS: LONG_POLL_S, visibleS: VISIBILITY_S };
      const messages = await receiveMessages(sqs.use, { ...poll, timeoutMs, interrupt });
      batch = messages.map(({ ReceiptHandle }, at) => ({ Id: String(at), ReceiptHandle }));
      // Ignore a failed renewal: the message is then redelivered, and recognised by its id.
      const renew = () => hide(batch, VISIBILITY_S).catch(() => undefined);
      if (batch.length > 0) renewal = setInterval(renew, RENEW_MS).unref();
      return messages.map((message) => failedMessageOf(message, queue, onlySource));
    },
    async ack() {
      const Entries = takeBatch();
      if (Entries.length === 0) return;
      const { Failed = [] } = await sqs.use(({ sdk, client }) =>
        client.send(new sdk.DeleteMessageBatchCommand({ QueueUrl: url, Entries }), limit()),
      );
      if (Failed.length > 0)
        throw new BrokerNotReadyError(NAME, `messages were not deleted: ${Failed[0]?.Code}`);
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
