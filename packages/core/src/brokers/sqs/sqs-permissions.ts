import { BrokerAddressMissingError, BrokerDeniedError, isOutage } from "../errors.ts";
import type { SqsConnection, SqsParts } from "./sqs-connection.ts";

type Probe = (
  parts: SqsParts,
  QueueUrl: string,
  options: { readonly abortSignal: AbortSignal },
) => Promise<unknown>;

/**
 * Requests that test a permission. SQS has no dry run, so each is deliberately invalid and touches no message: SQS
 * either denies it or rejects it as invalid.
 */
const PROBES = {
  ReceiveMessage: ({ sdk, client }, QueueUrl, options) =>
    client.send(
      new sdk.ReceiveMessageCommand({
        QueueUrl,
        MaxNumberOfMessages: 11,
        VisibilityTimeout: 0,
        WaitTimeSeconds: 0,
      }),
      options,
    ),
  DeleteMessage: ({ sdk, client }, QueueUrl, options) =>
    client.send(new sdk.DeleteMessageBatchCommand({ QueueUrl, Entries: [] }), options),
  ChangeMessageVisibility: ({ sdk, client }, QueueUrl, options) =>
    client.send(new sdk.ChangeMessageVisibilityBatchCommand({ QueueUrl, Entries: [] }), options),
  SendMessage: ({ sdk, client }, QueueUrl, options) =>
    client.send(new sdk.SendMessageBatchCommand({ QueueUrl, Entries: [] }), options),
} satisfies Record<string, Probe>;

/**
 * Report the permissions that the account lacks for importing from a queue, putting messages back, and replaying to
 * other queues.
 */
export async function checkSqsPermissions(
  sqs: SqsConnection,
  { queue, timeoutMs }: { readonly queue: string; readonly timeoutMs: number },
  destinations: readonly string[],
): Promise<readonly string[]> {
  const problems: string[] = [];
  const need = async (purpose: string, action: keyof typeof PROBES, name: string) => {
    let step = "GetQueueUrl";
    try {
      const url = await sqs.urlOf(name);
      step = action;
      const options = { abortSignal: AbortSignal.timeout(timeoutMs) };
      await sqs.use<unknown>((parts) => PROBES[action](parts, url, options));
    } catch (error) {
      if (isOutage(error)) throw error;
      if (error instanceof BrokerAddressMissingError)
        problems.push(
          `cannot ${purpose}: queue '${name}' does not exist, or the account lacks sqs:GetQueueUrl on it`,
        );
      if (error instanceof BrokerDeniedError)
        problems.push(`cannot ${purpose}: the account lacks sqs:${step} on queue '${name}'`);
    }
  };
  await need("import", "ReceiveMessage", queue);
  await need("import", "DeleteMessage", queue);
  await need("keep a batch hidden while it is stored", "ChangeMessageVisibility", queue);
  await need("put back", "SendMessage", queue);
  for (const destination of destinations) await need("replay", "SendMessage", destination);
  return [...new Set(problems)];
}
