import type { Channel, Options } from "amqplib";
import type { SetupWarning } from "../../kernel/setup-warning.ts";
import type { ExpiredMessages } from "../broker-driver.ts";
import { createdRabbitQueue, shellWord } from "../created-resource.ts";
import { BrokerNotReadyError } from "../errors.ts";
import type { RabbitConnection } from "./rabbitmq-connection.ts";
import { NAME } from "./rabbitmq-errors.ts";
import { findQueue, hasArguments, lookUpQueue } from "./rabbitmq-look-up.ts";
import { QUEUE } from "./rabbitmq-topic.ts";

/** An existing queue is recognised by its arguments, so a queue with earlier values would count as unbounded. */
const LIMITS = {
  "max-length": 500_000,
  "max-length-bytes": 256 * 1_024 * 1_024,
  overflow: "drop-head",
  expires: 7 * 86_400_000,
};

/**
 * New queues are quorum queues. Release 0.11 created classic ones, which make publishers fail while their node is down.
 * Streams are unsuitable: RabbitMQ converts each message for a stream, which drops nested headers, and closes the
 * publisher's connection if a header is a decimal.
 */
type QueueType = "quorum" | "classic";

export interface RabbitConnections {
  readonly publishing: RabbitConnection;
  readonly consuming: RabbitConnection;
  readonly vhost: string;
}

/** How the reader of a bounded queue learns of missed messages. */
export interface BoundedReader {
  onLoss(loss: ExpiredMessages): void;
  /** Whether an earlier worker has read the input, so that a missing queue has expired. */
  readonly hasRunBefore?: (() => Promise<boolean>) | undefined;
}

/** A queue of copies that must never burden its broker: it drops its oldest messages when it is full, and expires when unused. */
export interface BoundedQueue {
  /** Whether the queue exists with Sagascope's limits. Creates nothing. */
  isBounded(): Promise<boolean>;
  /**
   * Create the queue unless one of that name exists, bind it, and report what it has missed. Call it at each inspection.
   *
   * @throws {BrokerNotReadyError} if a policy would make the full queue refuse messages; the keys are then unbound
   */
  bind(exchange: string, keys: readonly string[], reader: BoundedReader): Promise<void>;
  /** Call it when the reader has lost the queue, which another worker may then replace with one of another type. */
  forgetType(): void;
  /** A warning, with its fix, if the existing queue can make publishers fail. */
  findWarnings(): Promise<readonly SetupWarning[]>;
}

/**
 * RabbitMQ notifies nobody of a dropped message, so the queue dead-letters it to a second queue, which keeps only the last one. That
 * also overrides a policy that would send it to the services' dead-letter exchange.
 */
export function boundedQueue(connections: RabbitConnections, queue: string): BoundedQueue {
  const { publishing, consuming, vhost } = connections;
  const ask = <Result>(call: (channel: Channel) => Promise<Result>) =>
    consuming.ask(`queue '${queue}'`, call);
  const overflowQueueNameOf = (type: QueueType) =>
    `${queue}:${type === "quorum" ? "overflow" : "dropped"}`;
  const pattern = `^${queue.replace(/[^\w:-]/g, "\\$&")}(:\\w+)?$`;
  const setPolicy = (definition: object): string =>
    `rabbitmqctl set_policy --priority 1000 --apply-to queues -p ${[vhost, queue, pattern, JSON.stringify(definition)].map(shellWord).join(" ")}`;
  const exempt = setPolicy({ overflow: LIMITS.overflow });
  let known: QueueType | "unbounded" | undefined;
  let hasExisted: boolean | undefined;
  let isUnbound = false;

  /** Undefined if the queue does not exist. */
  const findType = async (): Promise<typeof known> => {
    if ((await findQueue(consuming, queue)) === undefined) known = undefined;
    else {
      for (const type of ["quorum", "classic"] as const)
        if (
          !known &&
          (await hasArguments(consuming, queue, optionsOf(type, overflowQueueNameOf(type))))
        )
          known = type;
      known ??= "unbounded";
    }
    return known;
  };

  /** Declare a queue of at most `lengthMax` messages, and bind it to a fanout exchange of the same name. */
  const declareSideQueue = (type: QueueType, name: string, lengthMax: number) =>
    ask(async (channel) => {
      await channel.assertQueue(name, optionsOf(type, `${queue}:nowhere`, lengthMax));
      await channel.assertExchange(name, "fanout", { durable: true, autoDelete: true });
      await channel.bindQueue(name, name, "");
    });

  /**
   * On a quorum queue, a policy's `reject-publish` overrides `x-overflow`. AMQP does not reveal policies, but only under such a
   * policy does a queue with a limit of 0 keep a message.
   */
  const isUnderRejectPolicy = async (): Promise<boolean> => {
    const probe = `${queue}:probe`;
    await declareSideQueue("quorum", probe, 0);
    // Ignore a refused publish: a full probe queue refuses it, and so does a broker with a resource alarm. Neither may
    // stop this worker from consuming.
    await publishing
      .use(({ publish }) => publish("", Buffer.alloc(0), {}, probe))
      .catch((error: unknown) => error instanceof BrokerNotReadyError || Promise.reject(error));
    return (await lookUpQueue(consuming, probe)).messageCount > 0;
  };

  const bind: BoundedQueue["bind"] = async (exchange, keys, reader) => {
    const report = (where: string) => reader.onLoss({ messages: 0, isPossible: true, where });
    const forEachKey = (call: "bindQueue" | "unbindQueue") =>
      consuming.ask(`exchange '${exchange}'`, async (channel) => {
        for (const key of keys) await channel[call](queue, exchange, key);
      });
    hasExisted ??= await reader.hasRunBefore?.();
    const isExpected = hasExisted; // a concurrent call may create the queue meanwhile
    const found = await findType();
    const type = found ?? "quorum";
    if (type === "quorum" && (await isUnderRejectPolicy())) {
      await forEachKey("unbindQueue");
      if (found && !isUnbound) report(`all while a policy keeps queue '${queue}' unbound`);
      isUnbound = true;
      throw new BrokerNotReadyError(
        NAME,
        `a 'reject-publish' policy could make your publishers fail, so Sagascope's queue is not bound. Exempt the queue with this command (for an operator policy, use set_operator_policy instead of set_policy): ${exempt}`,
      );
    }
    if (type !== "unbounded") {
      await declareSideQueue(type, overflowQueueNameOf(type), 1);
      // An existing queue is not declared again. If it had just been deleted, that would recreate it and hide the gap.
      if (found === undefined) {
        await ask((channel) =>
          channel.assertQueue(queue, optionsOf(type, overflowQueueNameOf(type))),
        );
        known = type;
        // The gap lasts until the new queue is bound. If binding fails, no later inspection would see the gap.
        await forEachKey("bindQueue").finally(() => {
          if (isExpected)
            report(`all since the last read of queue '${queue}', which had expired or was deleted`);
        });
      }
      hasExisted = true;
      const { messageCount } = await ask((channel) =>
        channel.purgeQueue(overflowQueueNameOf(type)),
      );
      if (found && messageCount > 0) report(`the oldest of queue '${queue}', which was full`);
    }
    await forEachKey("bindQueue");
    isUnbound = false;
  };

  return {
    isBounded: async () => ((await findType()) ?? "unbounded") !== "unbounded",
    bind,
    forgetType() {
      known = undefined;
    },
    async findWarnings() {
      const type = await findType();
      if (type === undefined || type === "quorum") return [];
      return [
        type === "classic"
          ? {
              found: `queue '${queue}' is not replicated: while its node of a cluster is down, it makes your publishers fail`,
              advice: `once no 0.11 worker is left, delete it while a worker runs, which then creates a replicated one: ${createdRabbitQueue(vhost, queue).deleteCommand} --if-empty ; under a 'reject-publish' policy, first exempt it: ${exempt}`,
            }
          : {
              found: `queue '${queue}' has no limits of Sagascope's: while no worker reads it, it grows, and under a 'reject-publish' policy makes your publishers fail`,
              advice: `unless a policy already bounds it with 'drop-head', run: ${setPolicy(LIMITS)}`,
            },
      ];
    },
  };
}

function optionsOf(
  type: QueueType,
  deadLetterExchange: string,
  lengthMax = LIMITS["max-length"],
): Options.AssertQueue {
  const settings = {
    ...LIMITS,
    "max-length": lengthMax,
    "queue-type": type,
    "single-active-consumer": true,
    "dead-letter-exchange": deadLetterExchange,
  };
  const entries = Object.entries(settings).map(([name, value]) => [`x-${name}`, value]);
  const common = type === "quorum" ? QUEUE.arguments : {};
  return { durable: true, arguments: { ...common, ...Object.fromEntries(entries) } };
}
