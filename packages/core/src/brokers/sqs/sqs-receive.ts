import type { Message } from "@aws-sdk/client-sqs";
import type { SqsConnection } from "./sqs-connection.ts";

/** SQS's limit on the messages in one receive or batch request. */
export const PER_REQUEST = 10;
/** How long a poll of an idle queue waits. SQS allows 20 s, but a stop must wait for the poll's answer. */
export const LONG_POLL_S = 3;

/** One `ReceiveMessage` call. */
export interface Receive {
  readonly url: string;
  readonly max: number;
  readonly waitS: number;
  readonly visibleS: number;
  /** The time allowed for the call in addition to `waitS`. */
  readonly timeoutMs: number;
}

/**
 * Receive messages with all their attributes. The call cannot be interrupted, because SQS would still assign messages
 * to it, and count that towards their `maxReceiveCount`.
 */
export function receiveMessages(
  use: SqsConnection["use"],
  { url, max, waitS, visibleS, timeoutMs }: Receive,
): Promise<readonly Message[]> {
  return use(async ({ sdk, client }) => {
    const limitMs = timeoutMs + waitS * 1_000;
    const abortSignal = AbortSignal.timeout(limitMs);
    const command = new sdk.ReceiveMessageCommand({
      QueueUrl: url,
      MaxNumberOfMessages: max,
      WaitTimeSeconds: waitS,
      VisibilityTimeout: visibleS,
      MessageAttributeNames: ["All"],
      MessageSystemAttributeNames: ["All"],
    });
    try {
      return (await client.send(command, { abortSignal })).Messages ?? [];
    } catch (error) {
      throw abortSignal.aborted ? new Error(`no answer within ${limitMs} ms`) : error;
    }
  });
}
