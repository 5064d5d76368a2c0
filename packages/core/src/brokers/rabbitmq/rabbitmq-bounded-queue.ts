import type { Options } from "amqplib";
import type { SetupWarning } from "../../kernel/setup-warning.ts";
import type { ExpiredMessages } from "../broker-driver.ts";
import { shellWord } from "../created-resource.ts";
import type { RabbitConnection } from "./rabbitmq-connection.ts";
import { findQueue, hasArguments } from "./rabbitmq-look-up.ts";

/** An existing queue is recognised by its arguments, so a queue with earlier values would count as unbounded. */
const LIMITS = {
  "max-length": 500_000,
  "max-length-bytes": 256 * 1_024 * 1_024,
  overflow: "drop-head",
  expires: 7 * 86_400_000,
};

/** How the reader of a bounded queue learns of missed messages. */
export interface BoundedReader {
  onLoss(loss: ExpiredMessages): void;
  /** Whether an earlier worker has read the input, so that a missing queue has expired. */
  readonly hasRunBefore?: (() => Promise<boolean>) | undefined;
}

/** A queue of copies that must never burden its broker: it drops its oldest messages when it is full, and expires when unused. */
export interface BoundedQueue {
  /** Whether the queue has Sagascope's limits; undefined if it does not exist. Creates nothing. */
  isBounded(): Promise<boolean | undefined>;
  /** Create the queue unless one of that name exists, and report what it has missed. Call it at each inspection. */
  declare(reader: BoundedReader): Promise<void>;
  /** A warning, with a policy as its fix, if the queue exists without the limits. */
  findWarnings(vhost: string): Promise<readonly SetupWarning[]>;
}

/**
 * RabbitMQ notifies nobody of a dropped message, so the queue dead-letters it to a second queue, which keeps only the last one. That
 * also overrides a policy that would send it to the services' dead-letter exchange.
 */
export function boundedQueue(connection: RabbitConnection, queue: string): BoundedQueue {
  const dropped = `${queue}:dropped`;
  const options = optionsOf(LIMITS, dropped);
  let known: boolean | undefined;
  let hasExisted: boolean | undefined;

  const isBounded: BoundedQueue["isBounded"] = async () => {
    if ((await findQueue(connection, queue)) === undefined) known = undefined;
    else known ??= await hasArguments(connection, queue, options);
    return known;
  };
  return {
    isBounded,
    async declare(reader) {
      hasExisted ??= await reader.hasRunBefore?.();
      const isExpected = hasExisted; // a concurrent call may create the queue meanwhile
      const found = await isBounded();
      if (found === false) return;
      const { messageCount } = await connection.ask(`queue '${queue}'`, async (channel) => {
        const lastOnly = optionsOf({ ...LIMITS, "max-length": 1 }, `${queue}:nowhere`);
        await channel.assertQueue(dropped, lastOnly);
        await channel.assertExchange(dropped, "fanout", { durable: true, autoDelete: true });
        await channel.bindQueue(dropped, dropped, "");
        await channel.assertQueue(queue, options);
        return channel.purgeQueue(dropped);
      });
      const report = (where: string) => reader.onLoss({ messages: 0, isPossible: true, where });
      if (found === undefined && isExpected)
        report(`all since the last read of queue '${queue}', which had expired or was deleted`);
      else if (found && messageCount > 0) report(`the oldest of queue '${queue}', which was full`);
      hasExisted = true;
    },
    async findWarnings(vhost) {
      if ((await isBounded()) !== false) return [];
      const pattern = `^${queue.replace(/[^\w:-]/g, "\\$&")}$`;
      const words = [vhost, queue, pattern, JSON.stringify(LIMITS)].map(shellWord).join(" ");
      return [
        {
          found: `queue '${queue}' has no limits of Sagascope's: while no worker reads it, it grows, and under a 'reject-publish' policy makes your publishers fail`,
          advice: `unless a policy already bounds it with 'drop-head', run: rabbitmqctl set_policy --priority 1000 --apply-to queues -p ${words}`,
        },
      ];
    },
  };
}

/** The queue is a classic one, because on a quorum queue a policy's `reject-publish` overrides `x-overflow`. */
function optionsOf(limits: typeof LIMITS, deadLetterExchange: string): Options.AssertQueue {
  const settings = {
    ...limits,
    "queue-type": "classic",
    "single-active-consumer": true,
    "dead-letter-exchange": deadLetterExchange,
  };
  const entries = Object.entries(settings).map(([name, value]) => [`x-${name}`, value]);
  return { durable: true, arguments: Object.fromEntries(entries) };
}
