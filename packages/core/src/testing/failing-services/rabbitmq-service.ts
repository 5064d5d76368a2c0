import { type ConfirmChannel, connect, type GetMessage } from "amqplib";
import type { FailingService } from "../../brokers/dead-letter-queue.contract.ts";
import { rabbitMqDeadLetters } from "../../brokers/rabbitmq/rabbitmq-dead-letters.ts";
import { eventually } from "../eventually.ts";
import { TEST_RABBITMQ_URL as url } from "../test-servers.ts";
import { ALL_BODIES, uniqueName } from "./bodies.ts";

/** A {@link FailingService} with its client and queues. */
export interface RabbitService extends FailingService {
  readonly channel: ConfirmChannel;
  readonly dlq: string;
  /** Wait for a queue's next message; it is not acknowledged. */
  next(queue: string): Promise<GetMessage>;
  /** Declare `<origin>.<suffix>`, which `close` deletes. */
  declare(suffix: string, settings?: object): Promise<string>;
}

/** A consumer that rejects messages into a dead-letter queue. */
export async function startRabbitService(): Promise<RabbitService> {
  const connection = await connect(url, { noDelay: true });
  const channel = await connection.createConfirmChannel();
  const origin = uniqueName();
  const queues = [origin];
  const declare: RabbitService["declare"] = async (suffix, settings) => {
    const { queue } = await channel.assertQueue(`${origin}.${suffix}`, settings);
    queues.push(queue);
    return queue;
  };
  const dlq = await declare("dlq");
  await channel.assertQueue(origin, { deadLetterExchange: "", deadLetterRoutingKey: dlq });
  const next = (queue: string) => eventually(`a message in ${queue}`, () => channel.get(queue));
  return {
    ...{ channel, origin, dlq, next, declare, bodies: ALL_BODIES },
    adapter: rabbitMqDeadLetters({ url, queue: dlq }),
    missing: rabbitMqDeadLetters({ url, queue: `${dlq}-none` }),
    async publish(body) {
      channel.sendToQueue(origin, body, { messageId: uniqueName(), headers: { tenant: "acme" } });
      await channel.waitForConfirms();
    },
    async consume(outcome) {
      const message = await next(origin);
      if (outcome === "fail") channel.reject(message, false);
      else channel.ack(message);
      return { body: message.content, tenant: message.properties.headers?.tenant };
    },
    async close() {
      for (const queue of queues) await channel.deleteQueue(queue);
      await connection.close();
    },
  };
}
