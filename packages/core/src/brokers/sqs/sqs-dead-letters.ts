import type { QueueAttributeName } from "@aws-sdk/client-sqs";
import { backlogOf, type DeadLetterAdapter } from "../dead-letter-queue.ts";
import { BrokerRefusedError } from "../errors.ts";
import { type SqsAddress, sqsAddressOf } from "./sqs-address.ts";
import type { SqsOptions } from "./sqs-broker.ts";
import { sqsConnection } from "./sqs-connection.ts";
import { createSqsReader } from "./sqs-dead-letter-reader.ts";
import { NAME } from "./sqs-errors.ts";
import {
  admitsServices,
  putBackMarker,
  recordedFailure,
  recordedSource,
  refusalOfRecord,
  withoutFailure,
} from "./sqs-failure.ts";
import { checkSqsSource } from "./sqs-permissions.ts";
import { planSqsRedelivery } from "./sqs-redelivery.ts";

/** A standard or FIFO dead-letter queue. */
export interface SqsDeadLetterOptions extends Pick<SqsOptions, "client" | "timeoutMs"> {
  /** The queue's name, URL or ARN. A destination that is only a name is in the same account. */
  readonly queue: string;
}

/**
 * A dead-letter adapter for SQS. It imports by receiving and deleting messages. A replay sends a new message to the
 * source queue.
 */
export function sqsDeadLetters(options: SqsDeadLetterOptions): DeadLetterAdapter {
  const { timeoutMs = 5_000 } = options;
  const queue = sqsAddressOf(options.queue);
  const { name } = queue;
  const addressOf = (destination: string): SqsAddress => {
    const address = sqsAddressOf(destination);
    return { ...address, account: address.account ?? queue.account };
  };
  const limit = () => ({ abortSignal: AbortSignal.timeout(timeoutMs) });
  return () => {
    const sqs = sqsConnection(options.client, timeoutMs);

    const attribute = async (key: QueueAttributeName): Promise<string | undefined> =>
      sqs.attributeOf(await sqs.urlOf(queue), key);
    const isShared = async () => admitsServices(await attribute("Policy"));

    /**
     * The only queue whose redrive policy names this dead-letter queue. Undefined if there is not exactly one, or if
     * other services may send here too.
     */
    const findOnlySource = async (QueueUrl: string): Promise<string | undefined> => {
      const { queueUrls = [] } = await sqs.use(({ sdk, client }) =>
        client.send(new sdk.ListDeadLetterSourceQueuesCommand({ QueueUrl }), limit()),
      );
      return queueUrls.length !== 1 || (await isShared())
        ? undefined
        : queueUrls[0]?.split("/").at(-1);
    };

    return {
      kind: NAME,
      name,
      ownDestination: name,
      importEffect: "removes messages from the queue",
      inspect: async () => ({
        messages: Number((await attribute("ApproximateNumberOfMessages")) ?? 0),
      }),
      checkPermissions: (destinations) =>
        checkSqsSource(sqs, { queue, timeoutMs }, destinations.map(addressOf)),
      async open() {
        const url = await sqs.urlOf(queue);
        const onlySource = await findOnlySource(url).catch(() => undefined);
        return createSqsReader(sqs, { queue: name, url, timeoutMs, onlySource });
      },
      // A stored origin that SQS did not record may have been assumed at the import, perhaps by an earlier release.
      doubtsOrigin: async (message) =>
        recordedSource(message) === undefined &&
        (recordedFailure(message, name) !== undefined || (await isShared())),
      findOrigin: async (message) => recordedFailure(message, name)?.origin,
      findRefusal: (message) => refusalOfRecord(message, name),
      async planReplay(message, destination, value) {
        const address = addressOf(destination);
        const url = await sqs.urlOf(address);
        if (address.name === name && url === (await sqs.urlOf(queue)))
          throw new BrokerRefusedError(
            NAME,
            `'${name}' is the dead-letter queue, so a replay would be imported again`,
          );
        const replay = { stored: withoutFailure(message), marker: { type: "String", value } };
        const plan = await planSqsRedelivery(sqs, { name: address.name, url }, replay, timeoutMs);
        return { ...plan, position: () => destination };
      },
      // SQS cannot locate a message, so only an empty queue shows that a replay has been processed.
      async findUnprocessed(position) {
        const address = addressOf(String(position));
        const url = await sqs.urlOf(address);
        const [visible, delayed, inFlight] = await Promise.all([
          sqs.attributeOf(url, "ApproximateNumberOfMessages"),
          sqs.attributeOf(url, "ApproximateNumberOfMessagesDelayed"),
          sqs.attributeOf(url, "ApproximateNumberOfMessagesNotVisible"),
        ]);
        const held = `queue '${address.name}' has messages that were received but not deleted`;
        return (
          backlogOf(address.name, Number(visible ?? 0) + Number(delayed ?? 0)) ??
          (Number(inFlight ?? 0) > 0 ? held : undefined)
        );
      },
      async planPutBack(stored, value) {
        const url = await sqs.urlOf(queue);
        const marker = putBackMarker(stored, value);
        return planSqsRedelivery(sqs, { name, url }, { stored, marker }, timeoutMs);
      },
      close: sqs.close,
    };
  };
}
