import type { SQSClient, SQSClientConfig } from "@aws-sdk/client-sqs";
import { loadExtra } from "../../kernel/load-extra.ts";
import { BrokerAddressMissingError } from "../errors.ts";
import { createReconnecting } from "../reconnecting.ts";
import { classifySqsError, isQueueMissing, NAME } from "./sqs-errors.ts";

export interface SqsParts {
  readonly sdk: typeof import("@aws-sdk/client-sqs");
  readonly client: SQSClient;
}

/** An SQS client that is loaded on first use. Methods throw the common broker errors. */
export interface SqsConnection {
  use<Result>(act: (parts: SqsParts) => Promise<Result>): Promise<Result>;
  /**
   * The URL of a queue in the client's account and region.
   *
   * @throws {BrokerAddressMissingError} if the queue does not exist
   */
  urlOf(queue: string): Promise<string>;
  close(): Promise<void>;
}

export function sqsConnection(settings: SQSClientConfig = {}, timeoutMs: number): SqsConnection {
  const clients = createReconnecting<SqsParts>({
    broker: NAME,
    async open() {
      const sdk = await loadExtra("@aws-sdk/client-sqs", () => import("@aws-sdk/client-sqs"));
      // No socket limit: each long poll holds a socket, and must not make other calls wait for one.
      const agent = { maxSockets: Infinity };
      const requestHandler = { connectionTimeout: timeoutMs, httpAgent: agent, httpsAgent: agent };
      const defaults = { maxAttempts: 2, requestHandler };
      return { sdk, client: new sdk.SQSClient({ ...defaults, ...settings }) };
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
    async urlOf(QueueName) {
      const found = await use(({ sdk, client }) =>
        client.send(new sdk.GetQueueUrlCommand({ QueueName }), {
          abortSignal: AbortSignal.timeout(timeoutMs),
        }),
      ).catch((error: unknown) => {
        if (!isQueueMissing(error)) throw error;
      });
      if (!found?.QueueUrl) throw new BrokerAddressMissingError(NAME, `queue '${QueueName}'`);
      return found.QueueUrl;
    },
    close: clients.close,
  };
}
