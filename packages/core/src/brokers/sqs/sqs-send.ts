import type { MessageAttributeValue, SendMessageRequest } from "@aws-sdk/client-sqs";
import { BrokerRefusedError } from "../errors.ts";
import type { SqsConnection } from "./sqs-connection.ts";
import { classifySendError, NAME } from "./sqs-errors.ts";

/** SQS's limit on a message's attributes. */
export const ATTRIBUTES_MAX = 10;
/** Matches the characters that SQS rejects, which are those that XML 1.0 does not allow. */
export const NOT_XML = /[^\t\n\r\u{20}-\u{D7FF}\u{E000}-\u{FFFD}\u{10000}-\u{10FFFF}]/u;
const ATTRIBUTE_NAME = /^(?!aws\.|amazon\.)(?=.{1,256}$)[\w-]+(\.[\w-]+)*$/i;

type Content = Pick<SendMessageRequest, "MessageBody" | "MessageAttributes">;

/** @throws {BrokerRefusedError} if SQS rejects this particular message */
export async function sendMessage(
  use: SqsConnection["use"],
  request: SendMessageRequest,
  timeoutMs: number,
): Promise<void> {
  await use(({ sdk, client }) =>
    client
      .send(new sdk.SendMessageCommand(request), { abortSignal: AbortSignal.timeout(timeoutMs) })
      .catch((error: unknown) => {
        throw classifySendError(error, request);
      }),
  );
}

/**
 * Apply the rules that all queues share. The size limit is a setting of each queue.
 *
 * @throws {BrokerRefusedError} naming the rule, but no value
 */
export function checkMessage({ MessageBody = "", MessageAttributes = {} }: Content): void {
  const attributes = Object.entries(MessageAttributes);
  if (MessageBody === "") refuse("the body is empty");
  if (NOT_XML.test(MessageBody)) refuse("the body has a character that SQS does not allow");
  if (attributes.length > ATTRIBUTES_MAX)
    refuse(
      `the message has ${attributes.length} attributes, including any content type, and SQS allows ${ATTRIBUTES_MAX}`,
    );
  for (const [name, attribute] of attributes) {
    if (!ATTRIBUTE_NAME.test(name)) refuse(`'${name}' is not a valid attribute name`);
    if (valueBytes(attribute) === 0) refuse(`the attribute '${name}' is empty`);
    if (NOT_XML.test(attribute.StringValue ?? ""))
      refuse(`the attribute '${name}' has a character that SQS does not allow`);
  }
}

/** The size that SQS compares with a queue's limit: the body, and each attribute's name, type and value. */
export function messageBytes({ MessageBody = "", MessageAttributes = {} }: Content): number {
  return Object.entries(MessageAttributes).reduce(
    (sum, [name, one]) => sum + Buffer.byteLength(name + (one.DataType ?? "")) + valueBytes(one),
    Buffer.byteLength(MessageBody),
  );
}

function valueBytes({ StringValue, BinaryValue }: MessageAttributeValue): number {
  return BinaryValue?.byteLength ?? Buffer.byteLength(String(StringValue ?? ""));
}

function refuse(why: string): never {
  throw new BrokerRefusedError(NAME, why);
}
