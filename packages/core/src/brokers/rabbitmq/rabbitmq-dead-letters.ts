import type { Replies } from "amqplib";
import type { RawMessage } from "../../envelope/messages/raw-message.ts";
import { checkUrl } from "../check-broker-options.ts";
import type { DeadLetterAdapter, Redelivery } from "../dead-letter-queue.ts";
import { BrokerAddressMissingError } from "../errors.ts";
import { FRAMEWORK_FAILURE_HEADERS } from "../framework-failure.ts";
import { withMarker } from "../raw-headers.ts";
import type { RabbitMqOptions } from "./rabbitmq-broker.ts";
import { isAmqpName, rabbitConnection, vhostOf } from "./rabbitmq-connection.ts";
import { openRabbitReader } from "./rabbitmq-dead-letter-reader.ts";
import { NAME } from "./rabbitmq-errors.ts";

/** A RabbitMQ dead-letter queue, or the error queue of MassTransit or NServiceBus. */
export interface RabbitMqDeadLetterOptions
  extends Pick<RabbitMqOptions, "url" | "socket" | "timeoutMs"> {
  readonly queue: string;
}

/** RabbitMQ would deliver a copy to every queue that these headers name. */
const ROUTING_HEADERS = /^B?CC$/;
/** The record of the last failure, which would use up the consumer's retries and hide the next failure. */
const NOT_REPLAYED = new RegExp(
  `${ROUTING_HEADERS.source}|^x-(death$|(first|last)-death-)|${FRAMEWORK_FAILURE_HEADERS.source}`,
);

/**
 * Imports by consuming, which removes messages. A replay goes through the default exchange, so only the queue that failed gets it.
 *
 * @throws {InvalidConfigError} if the URL is not AMQP
 */
export function rabbitMqDeadLetters(options: RabbitMqDeadLetterOptions): DeadLetterAdapter {
  const { url, queue, timeoutMs = 5_000 } = options;
  checkUrl("url", url, ["amqp", "amqps"]);
  const user = decodeURIComponent(new URL(url).username) || "guest";
  return () => {
    // A resource alarm blocks a connection that publishes; the import must keep acknowledging.
    const publishing = rabbitConnection({ ...options, timeoutMs });
    const consuming = rabbitConnection({ ...options, timeoutMs, keepsHeaderBytes: true });

    // Each check opens a channel, so concurrent replays to one queue share it.
    const checking = new Map<string, Promise<Replies.AssertQueue>>();
    const check = async (name: string) => {
      if (!isAmqpName(name)) throw new BrokerAddressMissingError(NAME, `queue '${name}'`);
      const answer =
        checking.get(name) ??
        consuming
          .ask(`queue '${name}'`, (channel) => channel.checkQueue(name))
          .finally(() => checking.delete(name));
      checking.set(name, answer);
      return answer;
    };

    const plan = async (to: string, given: RawMessage): Promise<Redelivery> => {
      const { consumerCount } = await check(to);
      const { userId, ...others } = given.properties;
      const isForeign = userId !== undefined && userId !== user;
      const message = isForeign ? { ...given, properties: others } : given;
      return {
        destination: `queue '${to}'`,
        consumers: consumerCount,
        warnings: isForeign
          ? ["the user-id property is removed: RabbitMQ accepts only the publisher's own"]
          : [],
        message,
        async send() {
          const properties = {
            ...message.properties,
            headers: Object.fromEntries(message.rawHeaders),
          };
          const body = Buffer.from(message.body);
          if (!(await publishing.use(({ publish }) => publish(to, body, properties))))
            throw new BrokerAddressMissingError(NAME, `queue '${to}'`);
        },
      };
    };

    return {
      kind: NAME,
      name: queue,
      ownDestination: queue,
      importEffect: "removes messages from the queue",
      inspect: async () => ({ messages: (await check(queue)).messageCount }),
      async open() {
        await check(queue);
        return consuming.use(async ({ openChannel }) =>
          openRabbitReader(await openChannel(), { queue, vhost: vhostOf(url), timeoutMs }),
        );
      },
      planReplay: (message, to, marker) => plan(to, withMarker(message, marker, NOT_REPLAYED)),
      planPutBack: (message, marker) => plan(queue, withMarker(message, marker, ROUTING_HEADERS)),
      close: async () => void (await Promise.all([publishing.close(), consuming.close()])),
    };
  };
}
