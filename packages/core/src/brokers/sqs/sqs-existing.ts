import { isUtf8 } from "node:buffer";
import { createHash } from "node:crypto";
import { newId } from "../../kernel/ids.ts";
import { checkAddress } from "../broker-address.ts";
import type { ExistingDriver } from "../broker-driver.ts";
import { BrokerRefusedError } from "../errors.ts";
import { withContentType } from "../existing-endpoints.ts";
import type { SqsConnection } from "./sqs-connection.ts";
import { NAME } from "./sqs-errors.ts";
import { createSqsSource } from "./sqs-source.ts";

/** Matches a valid SQS message group id. */
const GROUP = /^[!-~]{1,128}$/;

/** The driver for existing queues, standard or FIFO. Their attributes are never changed. */
export function sqsExisting(
  sqs: SqsConnection,
  { leaseMs, timeoutMs }: { readonly leaseMs: number; readonly timeoutMs: number },
): ExistingDriver {
  const urls = new Map<string, string>();
  const urlOf = async (queue: string): Promise<string> => {
    const url = urls.get(queue) ?? (await sqs.urlOf(queue));
    urls.set(queue, url);
    return url;
  };
  const endpointOf = (queue: string) => ({
    layout: { protocol: "sqs" as const, addresses: [queue] },
    check: async () => void (await sqs.urlOf(queue)),
  });
  return {
    namesakes: (queue) => [{ queue }],
    input(address) {
      checkAddress(NAME, address, [[["queue"], ["dedicated"]]]);
      const { queue = "" } = address;
      return {
        ...endpointOf(queue),
        effect: "takes messages from the queue, competing with any other consumer",
        async depth() {
          const request = {
            QueueUrl: await urlOf(queue),
            AttributeNames: ["ApproximateNumberOfMessages" as const],
          };
          const abortSignal = AbortSignal.timeout(timeoutMs);
          const { Attributes } = await sqs.use(({ sdk, client }) =>
            client.send(new sdk.GetQueueAttributesCommand(request), { abortSignal }),
          );
          return Number(Attributes?.ApproximateNumberOfMessages ?? 0);
        },
        open: (inflow) =>
          createSqsSource(inflow, { use: sqs.use, leaseMs, timeoutMs, url: () => urlOf(queue) }),
      };
    },
    output(address) {
      checkAddress(NAME, address, [[["queue"]]]);
      const { queue = "" } = address;
      return {
        ...endpointOf(queue),
        async publish(message) {
          if (message.body.byteLength === 0 || !isUtf8(message.body))
            throw new BrokerRefusedError(NAME, "a body must be non-empty UTF-8 text");
          const attributes = withContentType(message).map(
            ([name, StringValue]) => [name, { DataType: "String", StringValue }] as const,
          );
          const request = {
            QueueUrl: await urlOf(queue),
            MessageBody: Buffer.from(message.body).toString(),
            MessageAttributes: Object.fromEntries(attributes),
            ...(queue.endsWith(".fifo") && {
              MessageGroupId: groupOf(message.subject),
              MessageDeduplicationId: newId(),
            }),
          };
          await sqs.use(({ sdk, client }) =>
            client.send(new sdk.SendMessageCommand(request), {
              abortSignal: AbortSignal.timeout(timeoutMs),
            }),
          );
        },
      };
    },
  };
}

/**
 * The message group id of a subject: the subject itself if it is valid, so that the queue's other producers use the
 * same group; otherwise its hash.
 */
function groupOf(subject: string): string {
  return GROUP.test(subject) ? subject : createHash("sha256").update(subject).digest("hex");
}
