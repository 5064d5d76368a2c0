import { InvalidConfigError } from "../../kernel/errors.ts";
import { BrokerAddressMissingError, BrokerDeniedError, isOutage } from "../errors.ts";
import type { SqsAddress } from "./sqs-address.ts";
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

/** An action that is needed on a queue, and what for. */
type Need = readonly [purpose: string, action: keyof typeof PROBES, queue: SqsAddress];

interface CheckSettings {
  readonly timeoutMs: number;
  /** Whether a queue that does not exist is created on first use. */
  readonly mayBeMissing?: boolean;
}

/**
 * Report the permissions that the account lacks for importing from a queue, putting messages back, and replaying to
 * other queues.
 */
export function checkSqsSource(
  sqs: SqsConnection,
  { queue, timeoutMs }: { readonly queue: SqsAddress; readonly timeoutMs: number },
  destinations: readonly SqsAddress[],
): Promise<readonly string[]> {
  return checkNeeds(sqs, { timeoutMs }, [
    ...readingNeeds("import", queue),
    ["put back", "SendMessage", queue],
    ...destinations.map((destination): Need => ["replay", "SendMessage", destination]),
  ]);
}

/** Report the permissions that the account lacks for reading a queue as an intake. */
export function checkSqsInput(
  sqs: SqsConnection,
  queue: SqsAddress,
  settings: CheckSettings,
): Promise<readonly string[]> {
  return checkNeeds(sqs, settings, readingNeeds("read", queue));
}

function readingNeeds(purpose: string, queue: SqsAddress): readonly Need[] {
  return [
    [purpose, "ReceiveMessage", queue],
    [purpose, "DeleteMessage", queue],
    ["keep a batch hidden while it is stored", "ChangeMessageVisibility", queue],
  ];
}

async function checkNeeds(
  sqs: SqsConnection,
  { timeoutMs, mayBeMissing = false }: CheckSettings,
  needs: readonly Need[],
): Promise<readonly string[]> {
  const problems = new Set<string>();
  for (const [purpose, action, queue] of needs) {
    const { name } = queue;
    let step = "GetQueueUrl";
    try {
      const url = await sqs.urlOf(queue);
      step = action;
      const options = { abortSignal: AbortSignal.timeout(timeoutMs) };
      await sqs.use<unknown>((parts) => PROBES[action](parts, url, options));
    } catch (error) {
      if (isOutage(error)) throw error;
      if (error instanceof InvalidConfigError) problems.add(`cannot ${purpose}: ${error.message}`);
      if (error instanceof BrokerAddressMissingError && !mayBeMissing)
        problems.add(
          `cannot ${purpose}: queue '${name}' does not exist, or the account lacks sqs:GetQueueUrl on it`,
        );
      if (error instanceof BrokerDeniedError)
        problems.add(`cannot ${purpose}: the account lacks sqs:${step} on queue '${name}'`);
    }
  }
  return [...problems];
}
