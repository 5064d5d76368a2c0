import type { Message, MessageAttributeValue, SendMessageRequest } from "@aws-sdk/client-sqs";
import type { HeaderValue, RawMessage } from "../../envelope/messages/raw-message.ts";
import { newId } from "../../kernel/ids.ts";
import {
  type DeadLetterAdapter,
  type DeadLetterReader,
  type FailedMessage,
  type Redelivery,
  unrecordedError,
} from "../dead-letter-queue.ts";
import { BrokerNotReadyError } from "../errors.ts";
import { textOf, withMarker } from "../raw-headers.ts";
import type { SqsOptions } from "./sqs-broker.ts";
import { type SqsConnection, sqsConnection } from "./sqs-connection.ts";
import { NAME } from "./sqs-errors.ts";
import { detailsOf, headersOf } from "./sqs-source.ts";

/** A standard or FIFO dead-letter queue. */
export interface SqsDeadLetterOptions extends Pick<SqsOptions, "client" | "timeoutMs"> {
  /** The queue's name. */
  readonly queue: string;
}

/** SQS's limits on a batch and on a message's attributes. */
const BATCH_MAX = 10;
const ATTRIBUTES_MAX = 10;
const WAIT_S = 2;
const VISIBILITY_S = 60;

/** Imports by receiving and deleting. A replay is a new message in the source queue. */
export function sqsDeadLetters(options: SqsDeadLetterOptions): DeadLetterAdapter {
  const { queue, timeoutMs = 5_000 } = options;
  const limit = () => ({ abortSignal: AbortSignal.timeout(timeoutMs + WAIT_S * 1_000) });
  return () => {
    const sqs = sqsConnection(options.client, timeoutMs);

    const plan = async (to: string, stored: RawMessage, marker: string): Promise<Redelivery> => {
      const QueueUrl = await sqs.urlOf(to);
      const hasRoom = withMarker(stored, undefined).rawHeaders.length < ATTRIBUTES_MAX;
      const { MessageGroupId, AWSTraceHeader } = stored.properties;
      const message = {
        ...withMarker(stored, hasRoom ? { type: "String", value: marker } : undefined),
        properties: { MessageGroupId, AWSTraceHeader },
      };
      return {
        destination: `queue '${to}'`,
        warnings: hasRoom
          ? []
          : ["the message has 10 attributes, so another failure becomes a separate dead letter"],
        message,
        async send() {
          const request = requestOf(QueueUrl, message);
          await sqs.use(({ sdk, client }) =>
            client.send(new sdk.SendMessageCommand(request), limit()),
          );
        },
      };
    };

    return {
      kind: NAME,
      name: queue,
      ownDestination: queue,
      importEffect: "removes messages from the queue",
      async inspect() {
        const QueueUrl = await sqs.urlOf(queue);
        const AttributeNames = ["ApproximateNumberOfMessages" as const];
        const { Attributes } = await sqs.use(({ sdk, client }) =>
          client.send(new sdk.GetQueueAttributesCommand({ QueueUrl, AttributeNames }), limit()),
        );
        return { messages: Number(Attributes?.ApproximateNumberOfMessages ?? 0) };
      },
      open: () => openReader(sqs, queue, limit),
      planReplay: (message, to, marker) => plan(to, message, marker),
      planPutBack: (message, marker) => plan(queue, message, marker),
      close: sqs.close,
    };
  };
}

async function openReader(
  sqs: SqsConnection,
  queue: string,
  limit: () => { readonly abortSignal: AbortSignal },
): Promise<DeadLetterReader> {
  const QueueUrl = await sqs.urlOf(queue);
  let batch: readonly Message[] = [];
  const takeEntries = () => {
    const entries = batch.map(({ ReceiptHandle }, at) => ({ Id: String(at), ReceiptHandle }));
    batch = [];
    return entries;
  };
  const onlySource = await findOnlySource(sqs, QueueUrl, limit);
  return {
    async read(signal) {
      if (signal.aborted) return [];
      const request = {
        ...{ QueueUrl, MaxNumberOfMessages: BATCH_MAX, MessageAttributeNames: ["All"] },
        ...{ WaitTimeSeconds: WAIT_S, VisibilityTimeout: VISIBILITY_S },
        MessageSystemAttributeNames: ["All" as const],
      };
      const { Messages = [] } = await sqs.use(({ sdk, client }) =>
        client.send(new sdk.ReceiveMessageCommand(request), limit()),
      );
      batch = Messages;
      return Messages.map((message) => failedMessageOf(message, queue, onlySource));
    },
    async ack() {
      const Entries = takeEntries();
      if (Entries.length === 0) return;
      const { Failed = [] } = await sqs.use(({ sdk, client }) =>
        client.send(new sdk.DeleteMessageBatchCommand({ QueueUrl, Entries }), limit()),
      );
      if (Failed.length > 0)
        throw new BrokerNotReadyError(NAME, `messages were not deleted: ${Failed[0]?.Code}`);
    },
    async close() {
      const Entries = takeEntries().map((entry) => ({ ...entry, VisibilityTimeout: 0 }));
      if (Entries.length === 0) return;
      await sqs.use(({ sdk, client }) =>
        client.send(new sdk.ChangeMessageVisibilityBatchCommand({ QueueUrl, Entries }), limit()),
      );
    },
  };
}

/** The queue whose redrive policy names this one, if there is exactly one and the account may ask. */
async function findOnlySource(
  sqs: SqsConnection,
  QueueUrl: string,
  limit: () => { readonly abortSignal: AbortSignal },
): Promise<string | undefined> {
  const found = await sqs
    .use(({ sdk, client }) =>
      client.send(new sdk.ListDeadLetterSourceQueuesCommand({ QueueUrl }), limit()),
    )
    .catch(() => undefined);
  return found?.queueUrls?.length === 1 ? found.queueUrls[0]?.split("/").at(-1) : undefined;
}

function failedMessageOf(received: Message, queue: string, onlySource?: string): FailedMessage {
  const { MessageId, Body = "", Attributes = {} } = received;
  const origin = Attributes.DeadLetterQueueSourceArn?.split(":").at(-1);
  return {
    message: { body: Buffer.from(Body), headers: headersOf(received), ...detailsOf(received) },
    id: `${MessageId} ${Attributes.SentTimestamp}`,
    messageId: MessageId,
    origin: origin ?? onlySource,
    error:
      origin === undefined
        ? unrecordedError(queue)
        : { name: "MaxReceiveCount", message: `reached the maxReceiveCount of ${origin}` },
  };
}

function requestOf(QueueUrl: string, message: RawMessage): SendMessageRequest {
  const isFifo = QueueUrl.endsWith(".fifo");
  const trace = textOf(message.properties.AWSTraceHeader);
  return {
    QueueUrl,
    MessageBody: Buffer.from(message.body).toString(),
    MessageAttributes: Object.fromEntries(
      message.rawHeaders.map(([name, value]) => [name, attributeOf(value)]),
    ),
    MessageGroupId: textOf(message.properties.MessageGroupId),
    // SQS accepts and drops a message whose deduplication id it saw in the last five minutes.
    MessageDeduplicationId: isFifo ? newId() : undefined,
    MessageSystemAttributes:
      trace === undefined
        ? undefined
        : { AWSTraceHeader: { DataType: "String", StringValue: trace } },
  };
}

function attributeOf(header: HeaderValue): MessageAttributeValue {
  const { type, value } = header as { readonly type: string; readonly value: string | Uint8Array };
  return typeof value === "string"
    ? { DataType: type, StringValue: value }
    : { DataType: type, BinaryValue: value };
}
