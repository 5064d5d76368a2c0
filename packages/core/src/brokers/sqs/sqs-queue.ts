import { BrokerDeniedError, BrokerNotReadyError } from "../errors.ts";
import type { SqsParts } from "./sqs-connection.ts";
import { classifySqsError, isQueueMissing, NAME } from "./sqs-errors.ts";

/** SQS deletes unconsumed messages after 4 days by default; 14 days is its maximum. */
const DEFAULT_RETENTION_S = "345600";
const RETENTION = { MessageRetentionPeriod: "1209600" };

interface QueueSettings {
  readonly createsTopics?: boolean;
  readonly leaseMs: number;
  readonly timeoutMs: number;
}

/**
 * Get a queue's URL, creating the queue if necessary. It is looked up first, because `CreateQueue` fails if an existing
 * queue's attributes differ.
 */
export async function ensureQueue(
  parts: SqsParts,
  QueueName: string,
  settings: QueueSettings,
): Promise<string> {
  const { sdk, client } = parts;
  const { createsTopics = true, leaseMs, timeoutMs } = settings;
  const { QueueUrl } = await client
    .send(new sdk.GetQueueUrlCommand({ QueueName }), within(timeoutMs))
    .catch((error: unknown) => {
      const isMissing = isQueueMissing(error);
      // Also try to create the queue if the lookup is denied: an account may be allowed to create queues but not to
      // look them up.
      if (!createsTopics || !(isMissing || isDenied(error))) throw error;
      const Attributes = {
        FifoQueue: "true",
        DeduplicationScope: "messageGroup",
        FifoThroughputLimit: "perMessageGroupId",
        VisibilityTimeout: String(Math.ceil(leaseMs / 1_000)),
        ...(isMissing ? RETENTION : {}),
      };
      return client.send(new sdk.CreateQueueCommand({ QueueName, Attributes }), within(timeoutMs));
    });
  if (QueueUrl === undefined) throw new BrokerNotReadyError(NAME, `no queue '${QueueName}'`);
  if (createsTopics) await raiseRetention(parts, QueueUrl, timeoutMs);
  return QueueUrl;
}

/**
 * Raise the default retention to the maximum, if the account may. Any other retention was chosen by an operator, and is
 * kept.
 */
async function raiseRetention(
  { sdk, client }: SqsParts,
  QueueUrl: string,
  timeoutMs: number,
): Promise<void> {
  try {
    const { Attributes } = await client.send(
      new sdk.GetQueueAttributesCommand({ QueueUrl, AttributeNames: ["MessageRetentionPeriod"] }),
      within(timeoutMs),
    );
    if (Attributes?.MessageRetentionPeriod !== DEFAULT_RETENTION_S) return;
    await client.send(
      new sdk.SetQueueAttributesCommand({ QueueUrl, Attributes: RETENTION }),
      within(timeoutMs),
    );
  } catch (error) {
    if (!isDenied(error)) throw error;
  }
}

function isDenied(error: unknown): boolean {
  return classifySqsError(error) instanceof BrokerDeniedError;
}

function within(timeoutMs: number) {
  return { abortSignal: AbortSignal.timeout(timeoutMs) };
}
