import { createHash } from "node:crypto";
import type { SQSClientConfig } from "@aws-sdk/client-sqs";
import { newId } from "../../kernel/ids.ts";
import type { Broker } from "../broker.ts";
import type { BrokerDriver } from "../broker-driver.ts";
import type { BrokerOptions } from "../broker-options.ts";
import { checkWhole } from "../check-broker-options.ts";
import { createBroker } from "../create-broker.ts";
import { type SqsParts, sqsConnection } from "./sqs-connection.ts";
import { isQueueMissing, isUnauthorized, NAME } from "./sqs-errors.ts";
import { sqsExisting } from "./sqs-existing.ts";
import { checkSqsInput } from "./sqs-permissions.ts";
import { ensureQueue } from "./sqs-queue.ts";
import { NOT_XML, sendMessage } from "./sqs-send.ts";
import { createSqsSource } from "./sqs-source.ts";

/** Amazon SQS, FIFO queues. */
export interface SqsOptions extends BrokerOptions {
  /**
   * Configuration of the SDK client; needs `@aws-sdk/client-sqs`. Region and credentials come from the environment by
   * default; `endpoint` selects an SQS-compatible server.
   */
  readonly client?: SQSClientConfig;
  /** Queues are `<prefix>-<topic>.fifo`; default `sagascope`. */
  readonly prefix?: string;
  /** The queues' visibility timeout; default 30,000. */
  readonly leaseMs?: number;
  /** Timeout of each call; default 5,000. */
  readonly timeoutMs?: number;
  /** Whether missing queues are created; default true. */
  readonly createsTopics?: boolean;
  /**
   * Whether a message for an existing standard queue gets its subject as its message group, which makes that a fair
   * queue; default false.
   */
  readonly fairQueues?: boolean;
}

const LEASE_MS = 30_000;
const TIMEOUT_MS = 5_000;
const QUEUE_NAME_MAX = 80;

/**
 * A broker on SQS FIFO queues: one queue per topic and one message group per subject. A publish without a
 * `deduplicationId` gets a new one, because with the envelope's id SQS would drop a deliberate republish within five minutes.
 *
 * @throws {InvalidConfigError} if a setting is invalid
 */
export function sqsBroker(options: SqsOptions = {}): Broker {
  const { leaseMs = LEASE_MS, timeoutMs = TIMEOUT_MS } = options;
  checkWhole("leaseMs", leaseMs, 1_000, 43_200_000);
  checkWhole("timeoutMs", timeoutMs, 100, 600_000);
  return createBroker(() => sqsDriver({ ...options, leaseMs, timeoutMs }), options);
}

type Settings = SqsOptions & Required<Pick<SqsOptions, "leaseMs" | "timeoutMs">>;

function sqsDriver(options: Settings): BrokerDriver {
  const { leaseMs, timeoutMs, prefix = "sagascope" } = options;
  const sqs = sqsConnection(options.client, timeoutMs);
  const region = typeof options.client?.region === "string" ? options.client.region : undefined;
  const use = async <Result>(act: (parts: SqsParts) => Promise<Result>): Promise<Result> => {
    try {
      return await sqs.use(act);
    } catch (error) {
      if (isQueueMissing(error)) urls.clear(); // clear the cache, so that the next call recreates the queue
      throw error;
    }
  };
  const urls = new Map<string, Promise<string>>();
  const urlOf = (topic: string): Promise<string> => {
    const known = urls.get(topic);
    if (known !== undefined) return known;
    const finding = use((parts) => ensureQueue(parts, queueName(prefix, topic), options));
    urls.set(topic, finding);
    finding.catch(() => urls.delete(topic));
    return finding;
  };

  return {
    name: NAME,
    capabilities: {
      delaysAlone: true,
      countsRedeliveries: true,
      survivesRestart: true,
    },
    async publish({ topic, subject, body, deduplicationId = newId() }) {
      const request = {
        QueueUrl: await urlOf(topic),
        MessageGroupId: groupOf(subject),
        MessageDeduplicationId: hash(deduplicationId),
        ...bodyOf(body),
      };
      await sendMessage(use, request, timeoutMs);
    },
    open: (topic, inflow) =>
      createSqsSource(inflow, { use, leaseMs, timeoutMs, url: () => urlOf(topic) }),
    layoutOf: (topic) => ({
      protocol: "sqs",
      addresses: [queueName(prefix, topic)],
      ...(region && { region }),
      messageGroup: "sha256(subject)",
    }),
    createTopics: async (topics) => {
      for (const topic of topics) await urlOf(topic);
    },
    checkPermissions: (topic) =>
      checkSqsInput(
        sqs,
        { name: queueName(prefix, topic) },
        { timeoutMs, mayBeMissing: options.createsTopics !== false },
      ),
    async ping() {
      // Prefer a queue that is in use, which a policy that names its queues allows.
      const [topic = "nothing"] = urls.keys();
      const name = queueName(prefix, topic);
      try {
        await use(({ sdk, client }) =>
          client.send(new sdk.GetQueueUrlCommand({ QueueName: name }), {
            abortSignal: AbortSignal.timeout(timeoutMs),
          }),
        );
      } catch (error) {
        // Both of these answers prove that SQS is reachable and accepts the credentials.
        if (!isQueueMissing(error) && !isUnauthorized(error)) throw error;
      }
    },
    existing: sqsExisting(sqs, { ...options, region }),
    close: sqs.close,
  };
}

/**
 * A valid queue name for a topic. SQS allows letters, digits, `-` and `_`, and at most 80 characters including `.fifo`.
 */
function queueName(prefix: string, topic: string): string {
  const name = `${prefix}-${topic}`.replace(/[^A-Za-z0-9_-]/g, "_");
  const isSame = name === `${prefix}-${topic}`;
  const mark = isSame && name.length + 5 <= QUEUE_NAME_MAX ? "" : `-${hash(topic).slice(0, 8)}`;
  return `${name.slice(0, QUEUE_NAME_MAX - 5 - mark.length)}${mark}.fifo`;
}

/**
 * The message group id of a subject. It is hashed, because a group id allows only some characters and a subject may
 * contain any.
 */
function groupOf(subject: string): string {
  return hash(subject);
}

function hash(text: string): string {
  return createHash("sha256").update(text, "utf8").digest("hex");
}

/** A body with characters that SQS rejects is sent in base64, marked by an `encoding` attribute. */
function bodyOf(body: Uint8Array) {
  const text = Buffer.from(body).toString("utf8");
  if (!NOT_XML.test(text)) return { MessageBody: text };
  return {
    MessageBody: Buffer.from(body).toString("base64"),
    MessageAttributes: { encoding: { DataType: "String", StringValue: "base64" } },
  };
}
