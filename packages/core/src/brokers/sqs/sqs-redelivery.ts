import type { MessageAttributeValue, SendMessageRequest } from "@aws-sdk/client-sqs";
import type { HeaderValue, RawMessage } from "../../envelope/messages/raw-message.ts";
import { newId } from "../../kernel/ids.ts";
import type { Redelivery } from "../dead-letter-queue.ts";
import { BrokerDeniedError, BrokerRefusedError } from "../errors.ts";
import { textOf, withMarker } from "../raw-headers.ts";
import type { SqsConnection } from "./sqs-connection.ts";
import { NAME } from "./sqs-errors.ts";
import { ATTRIBUTES_MAX, checkMessage, messageBytes, sendMessage } from "./sqs-send.ts";

/** The range of a queue's `MaximumMessageSize`, and the default of queues created before the maximum was raised. */
const LIMIT_BYTES = { min: 1_024, max: 1_048_576, older: 262_144 };

/** An existing queue to send to. */
export interface SqsDestination {
  readonly name: string;
  readonly url: string;
}

/**
 * Prepare sending a stored message. The marker is left out if it does not fit.
 *
 * @throws {BrokerRefusedError} if SQS would reject the message
 */
export async function planSqsRedelivery(
  sqs: SqsConnection,
  { name, url }: SqsDestination,
  { stored, marker }: { readonly stored: RawMessage; readonly marker: HeaderValue },
  timeoutMs: number,
): Promise<Redelivery> {
  const { MessageGroupId, AWSTraceHeader } = stored.properties;
  if (name.endsWith(".fifo") && textOf(MessageGroupId) === undefined)
    refuse(`FIFO queue '${name}' needs a message group, and the message has none`);
  const sent = { ...stored, properties: { MessageGroupId, AWSTraceHeader } };
  const [bare, marked] = [withMarker(sent, undefined), withMarker(sent, marker)];
  const bareRequest = requestOf(url, bare);
  checkMessage(bareRequest);

  const [bytes, markedBytes] = [messageBytes(bareRequest), messageBytes(requestOf(url, marked))];
  const known = markedBytes > LIMIT_BYTES.min ? await findLimit(sqs, url) : undefined;
  const limit = known ?? (bytes > LIMIT_BYTES.older ? LIMIT_BYTES.max : LIMIT_BYTES.older);
  if (bytes > limit)
    refuse(
      `the message has ${bytes} bytes with its attributes, and queue '${name}' accepts ${limit}`,
    );

  const warnings: string[] = [];
  const separate = "so another failure or import becomes a separate dead letter";
  if (marked.rawHeaders.length > ATTRIBUTES_MAX)
    warnings.push(`the message has ${ATTRIBUTES_MAX} attributes, ${separate}`);
  else if (markedBytes > limit)
    warnings.push(`the message is too close to the size limit for a marker, ${separate}`);
  const message = warnings.length > 0 ? bare : marked;
  if (known === undefined && bytes > LIMIT_BYTES.older)
    warnings.push(
      `the size limit of queue '${name}' could not be read with sqs:GetQueueAttributes, and may be below the message's ${bytes} bytes`,
    );
  return {
    destination: `queue '${name}'`,
    warnings,
    message,
    send: () => sendMessage(sqs.use, requestOf(url, message), timeoutMs),
  };
}

/** A queue's size limit; undefined if the account may not read it. */
async function findLimit(sqs: SqsConnection, url: string): Promise<number | undefined> {
  try {
    return Number(await sqs.attributeOf(url, "MaximumMessageSize")) || undefined;
  } catch (error) {
    if (!(error instanceof BrokerDeniedError)) throw error;
    return undefined;
  }
}

function refuse(why: string): never {
  throw new BrokerRefusedError(NAME, why);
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
