import type {
  MessageAttributeValue,
  QueueAttributeName,
  SendMessageRequest,
} from "@aws-sdk/client-sqs";
import type { HeaderValue, RawMessage } from "../../envelope/messages/raw-message.ts";
import { newId } from "../../kernel/ids.ts";
import type { DeadLetterAdapter, Redelivery } from "../dead-letter-queue.ts";
import { BrokerRefusedError } from "../errors.ts";
import { textOf, withMarker } from "../raw-headers.ts";
import type { SqsOptions } from "./sqs-broker.ts";
import { sqsConnection } from "./sqs-connection.ts";
import { createSqsReader } from "./sqs-dead-letter-reader.ts";
import { NAME } from "./sqs-errors.ts";
import {
  admitsServices,
  recordedSource,
  SERVICE_FAILURE_ATTRIBUTES,
  serviceFailure,
} from "./sqs-failure.ts";
import { checkSqsPermissions } from "./sqs-permissions.ts";

/** A standard or FIFO dead-letter queue. */
export interface SqsDeadLetterOptions extends Pick<SqsOptions, "client" | "timeoutMs"> {
  /** The queue's name. */
  readonly queue: string;
}

/** SQS's limit on a message's attributes. */
const ATTRIBUTES_MAX = 10;

/**
 * A dead-letter adapter for SQS. It imports by receiving and deleting messages. A replay sends a new message to the
 * source queue.
 */
export function sqsDeadLetters(options: SqsDeadLetterOptions): DeadLetterAdapter {
  const { queue, timeoutMs = 5_000 } = options;
  const limit = () => ({ abortSignal: AbortSignal.timeout(timeoutMs) });
  return () => {
    const sqs = sqsConnection(options.client, timeoutMs);

    const attribute = async (name: QueueAttributeName): Promise<string | undefined> => {
      const request = { QueueUrl: await sqs.urlOf(queue), AttributeNames: [name] };
      const { Attributes } = await sqs.use(({ sdk, client }) =>
        client.send(new sdk.GetQueueAttributesCommand(request), limit()),
      );
      return Attributes?.[name];
    };
    const isShared = async () => admitsServices(await attribute("Policy"));

    /**
     * The only queue whose redrive policy names this dead-letter queue. Undefined if there is not exactly one, or if
     * other services may send here too.
     */
    const findOnlySource = async (QueueUrl: string): Promise<string | undefined> => {
      const { queueUrls = [] } = await sqs.use(({ sdk, client }) =>
        client.send(new sdk.ListDeadLetterSourceQueuesCommand({ QueueUrl }), limit()),
      );
      return queueUrls.length !== 1 || (await isShared())
        ? undefined
        : queueUrls[0]?.split("/").at(-1);
    };

    const plan = async (to: string, stored: RawMessage, marker: string): Promise<Redelivery> => {
      const QueueUrl = await sqs.urlOf(to);
      if (to.endsWith(".fifo") && textOf(stored.properties.MessageGroupId) === undefined)
        throw new BrokerRefusedError(
          NAME,
          `FIFO queue '${to}' needs a message group, and the message has none`,
        );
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
      inspect: async () => ({
        messages: Number((await attribute("ApproximateNumberOfMessages")) ?? 0),
      }),
      checkPermissions: (destinations) =>
        checkSqsPermissions(sqs, { queue, timeoutMs }, destinations),
      async open() {
        const url = await sqs.urlOf(queue);
        const onlySource = await findOnlySource(url).catch(() => undefined);
        return createSqsReader(sqs, { queue, url, timeoutMs, onlySource });
      },
      doubtsOrigin: async (message) =>
        recordedSource(message) === undefined &&
        (serviceFailure(message) !== undefined || (await isShared())),
      planReplay(message, to, marker) {
        const removed = serviceFailure(message) && SERVICE_FAILURE_ATTRIBUTES;
        return plan(to, withMarker(message, undefined, removed), marker);
      },
      planPutBack: (message, marker) => plan(queue, message, marker),
      close: sqs.close,
    };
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
    // Use a new deduplication id, because SQS silently drops a message whose id it saw in the last five minutes.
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
