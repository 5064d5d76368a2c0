import { isUtf8 } from "node:buffer";
import { createHash } from "node:crypto";
import { newId } from "../../kernel/ids.ts";
import { type BrokerAddress, checkAddress } from "../broker-address.ts";
import type { ExistingDriver } from "../broker-driver.ts";
import { BrokerRefusedError } from "../errors.ts";
import { withContentType } from "../existing-endpoints.ts";
import type { TopicLayout } from "../topic-layout.ts";
import { sqsAddressOf } from "./sqs-address.ts";
import type { SqsConnection } from "./sqs-connection.ts";
import { NAME } from "./sqs-errors.ts";
import { checkSqsInput } from "./sqs-permissions.ts";
import { checkMessage, sendMessage } from "./sqs-send.ts";
import { createSqsSource } from "./sqs-source.ts";

/** Matches a valid SQS message group or deduplication id. */
const VALID_ID = /^[!-~]{1,128}$/;

interface ExistingSettings {
  readonly leaseMs: number;
  readonly timeoutMs: number;
  readonly fairQueues?: boolean;
  /** The client's region, if its options name it. */
  readonly region?: string | undefined;
}

/** The driver for existing queues, standard or FIFO. Their attributes are never changed. */
export function sqsExisting(
  sqs: SqsConnection,
  { leaseMs, timeoutMs, fairQueues = false, region: ownRegion }: ExistingSettings,
): ExistingDriver {
  const queueOf = ({ queue = "" }: BrokerAddress, isFair = false) => {
    const address = sqsAddressOf(queue);
    let known: string | undefined;
    const url = async (): Promise<string> => {
      known ??= await sqs.urlOf(address);
      return known;
    };
    const { name, account, region = ownRegion } = address;
    const isFifo = name.endsWith(".fifo");
    const layout: TopicLayout = {
      protocol: "sqs",
      addresses: [name],
      ...(account && { account }),
      ...(region && { region }),
      ...((isFifo || isFair) && { messageGroup: "subject" }),
    };
    const endpoint = { layout, check: async () => void (await sqs.urlOf(address)) };
    return { address, url, endpoint, isFifo };
  };
  return {
    namesakes: (queue) => [{ queue }],
    input(given) {
      checkAddress(NAME, given, [[["queue"], ["dedicated"]]]);
      const { address, url, endpoint } = queueOf(given);
      return {
        ...endpoint,
        effect: "takes messages from the queue, competing with any other consumer",
        checkPermissions: () => checkSqsInput(sqs, address, { timeoutMs }),
        depth: async () =>
          Number((await sqs.attributeOf(await url(), "ApproximateNumberOfMessages")) ?? 0),
        open: (inflow) => createSqsSource(inflow, { use: sqs.use, leaseMs, timeoutMs, url }),
      };
    },
    output(given) {
      checkAddress(NAME, given, [[["queue"]]]);
      const { url, endpoint, isFifo } = queueOf(given, fairQueues);
      return {
        ...endpoint,
        async publish(message) {
          const { body, subject, deduplicationId = newId() } = message;
          if (body.byteLength === 0 || !isUtf8(body))
            throw new BrokerRefusedError(NAME, "a body must be non-empty UTF-8 text");
          const attributes = withContentType(message).map(
            ([name, StringValue]) => [name, { DataType: "String", StringValue }] as const,
          );
          const content = {
            MessageBody: Buffer.from(body).toString(),
            MessageAttributes: Object.fromEntries(attributes),
          };
          checkMessage(content);
          const request = {
            ...content,
            QueueUrl: await url(),
            ...((isFifo || fairQueues) && { MessageGroupId: validId(subject) }),
            ...(isFifo && { MessageDeduplicationId: validId(deduplicationId) }),
          };
          await sendMessage(sqs.use, request, timeoutMs);
        },
      };
    },
  };
}

/**
 * A message group or deduplication id: the text itself if it is valid, so that the queue's other producers use the same
 * group for a subject; otherwise its hash.
 */
function validId(text: string): string {
  return VALID_ID.test(text) ? text : createHash("sha256").update(text).digest("hex");
}
