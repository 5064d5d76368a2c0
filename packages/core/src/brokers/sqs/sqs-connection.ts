import type { QueueAttributeName, SQSClient, SQSClientConfig } from "@aws-sdk/client-sqs";
import { InvalidConfigError } from "../../kernel/errors.ts";
import { loadExtra } from "../../kernel/load-extra.ts";
import { isError } from "../../kernel/realm.ts";
import { BrokerAddressMissingError } from "../errors.ts";
import { createReconnecting } from "../reconnecting.ts";
import type { SqsAddress } from "./sqs-address.ts";
import { classifySqsError, isQueueMissing, NAME, statusOf } from "./sqs-errors.ts";

export interface SqsParts {
  readonly sdk: typeof import("@aws-sdk/client-sqs");
  readonly client: SQSClient;
}

/** An SQS client that is loaded on first use. Methods throw the common broker errors. */
export interface SqsConnection {
  use<Result>(act: (parts: SqsParts) => Promise<Result>): Promise<Result>;
  /**
   * Look up a queue's URL.
   *
   * @throws {InvalidConfigError} if the queue is not in the client's region
   * @throws {BrokerAddressMissingError} if the queue does not exist
   */
  urlOf(queue: SqsAddress): Promise<string>;
  attributeOf(url: string, name: QueueAttributeName): Promise<string | undefined>;
  close(): Promise<void>;
}

export function sqsConnection(settings: SQSClientConfig = {}, timeoutMs: number): SqsConnection {
  const limit = () => ({ abortSignal: AbortSignal.timeout(timeoutMs) });
  const clients = createReconnecting<SqsParts>({
    broker: NAME,
    async open() {
      const sdk = await loadExtra("@aws-sdk/client-sqs", () => import("@aws-sdk/client-sqs"));
      // No socket limit: each long poll holds a socket, and must not make other calls wait for one.
      const agent = { maxSockets: Infinity };
      const requestHandler = { connectionTimeout: timeoutMs, httpAgent: agent, httpsAgent: agent };
      const defaults = { maxAttempts: 2, requestHandler };
      const client = new sdk.SQSClient({ ...defaults, ...settings });
      markRejections(client);
      return { sdk, client };
    },
    close: async ({ client }) => client.destroy(),
    isAnswer: () => true, // the client has no connection that could break
    isDenied: () => false, // creating the client sends no request
  });
  const use: SqsConnection["use"] = (act) =>
    clients.use(act).catch((error: unknown) => {
      throw classifySqsError(error);
    });
  return {
    use,
    async urlOf({ name, account, region }) {
      const found = await use(async ({ sdk, client }) => {
        const own = region === undefined ? undefined : await client.config.region();
        if (own !== region) {
          const problem = `'${name}' is in ${region}, but the client's region is ${own}`;
          throw new InvalidConfigError("queue", problem);
        }
        const request = { QueueName: name, QueueOwnerAWSAccountId: account };
        return client.send(new sdk.GetQueueUrlCommand(request), limit());
      }).catch((error: unknown) => {
        if (!isQueueMissing(error)) throw error;
      });
      const what = `queue '${name}'${account === undefined ? "" : ` of account ${account}`}`;
      if (!found?.QueueUrl) throw new BrokerAddressMissingError(NAME, what);
      return found.QueueUrl;
    },
    async attributeOf(QueueUrl, name) {
      const request = { QueueUrl, AttributeNames: [name] };
      const { Attributes } = await use(({ sdk, client }) =>
        client.send(new sdk.GetQueueAttributesCommand(request), limit()),
      );
      return Attributes?.[name];
    },
    close: clients.close,
  };
}

/**
 * Set `outcomeUnknown: false` on the error of a call whose every attempt SQS rejected, such as by throttling. The SDK
 * reports only its last attempt, which alone does not prove that the message was not sent.
 */
function markRejections(client: SQSClient): void {
  /** The contexts of the calls with an attempt that may have taken effect. */
  const doubtful = new WeakSet<object>();
  client.middlewareStack.add(
    (next, context) => async (args) => {
      try {
        return await next(args);
      } catch (error) {
        const status = statusOf(error);
        if (status < 400 || status >= 500 || status === 408) doubtful.add(context);
        if (isError(error) && !doubtful.has(context))
          Object.assign(error, { outcomeUnknown: false });
        throw error;
      }
    },
    { step: "finalizeRequest", priority: "low" }, // inside the SDK's retry loop
  );
}
