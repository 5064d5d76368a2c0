import type { Message } from "@aws-sdk/client-sqs";
import type { SqsConnection } from "./sqs-connection.ts";

/** The longest wait that SQS allows. */
export const LONG_POLL_S = 20;

/** One `ReceiveMessage` call. */
export interface Receive {
  readonly url: string;
  readonly max: number;
  readonly waitS: number;
  readonly visibleS: number;
  /** The time allowed for the call in addition to `waitS`. */
  readonly timeoutMs: number;
  /**
   * Aborting this signal ends the call at once, with no messages. SQS may still answer the request, which hides the
   * returned messages for `visibleS`.
   */
  readonly interrupt?: AbortSignal;
}

/** Receive messages with all their attributes. */
export function receiveMessages(
  use: SqsConnection["use"],
  { url, max, waitS, visibleS, timeoutMs, interrupt }: Receive,
): Promise<readonly Message[]> {
  return use(async ({ sdk, client }) => {
    if (interrupt?.aborted) return [];
    // Combine the signals manually, because `AbortSignal.any` leaks on a long-lived signal in Node 20.
    const call = new AbortController();
    const stop = () => call.abort();
    const limitMs = timeoutMs + waitS * 1_000;
    const timer = setTimeout(
      () => call.abort(new Error(`no answer within ${limitMs} ms`)),
      limitMs,
    );
    interrupt?.addEventListener("abort", stop);
    try {
      const command = new sdk.ReceiveMessageCommand({
        QueueUrl: url,
        MaxNumberOfMessages: max,
        WaitTimeSeconds: waitS,
        VisibilityTimeout: visibleS,
        MessageAttributeNames: ["All"],
        MessageSystemAttributeNames: ["All"],
      });
      return (await client.send(command, { abortSignal: call.signal })).Messages ?? [];
    } catch (error) {
      if (interrupt?.aborted) return [];
      throw call.signal.aborted ? call.signal.reason : error;
    } finally {
      clearTimeout(timer);
      interrupt?.removeEventListener("abort", stop);
    }
  });
}
