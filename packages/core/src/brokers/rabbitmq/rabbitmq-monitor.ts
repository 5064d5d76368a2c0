import type { BrokerMonitor, ReceiverCounts, UncountedQueue } from "../broker-monitor.ts";
import { BrokerDeniedError, BrokerUnavailableError, isAddressMissing } from "../errors.ts";
import {
  addressesOf,
  type ManagedQueue,
  type ManagedTopology,
  settingOf,
} from "./rabbitmq-addresses.ts";
import { rabbitConnection } from "./rabbitmq-connection.ts";
import { NAME } from "./rabbitmq-errors.ts";
import { countQueue } from "./rabbitmq-look-up.ts";
import { rabbitManagement } from "./rabbitmq-management.ts";

/** An upper bound for the age of the management API's counts, which RabbitMQ collects every 5 s by default. */
const STATISTICS_AGE_MS = 30_000;
const QUEUE_COLUMNS = "name,exclusive,auto_delete,arguments,effective_policy_definition,consumers";

type Options = Parameters<typeof rabbitConnection>[0] &
  Parameters<typeof rabbitManagement>[0] & { readonly scope?: readonly string[] };

/**
 * A passive declaration gives a queue's current consumers and ready messages. Only the management API knows its
 * unacknowledged messages and its settings, and it may be absent.
 */
export function rabbitMonitor(options: Options): BrokerMonitor {
  const connection = rabbitConnection(options);
  const closed = new AbortController();
  const api = rabbitManagement(options, closed.signal);
  /** The queues that are not looked up over AMQP, and why. They stay here while the API is down. */
  const special = new Map<string, string>();

  const describe = async (name: string): Promise<ManagedQueue | undefined> => {
    const queue = (await api.getQueue(name).catch((error: unknown) => {
      if (isAddressMissing(error)) special.delete(name);
    })) as ManagedQueue | undefined;
    if (queue?.name !== name) return undefined;
    special.delete(name);
    if (settingOf(queue, "expires") !== undefined)
      special.set(
        name,
        "looking it up would keep it from expiring, and the management API has no counts",
      );
    if (queue.exclusive) special.set(name, "it is exclusive, and the management API has no counts");
    if (queue.type !== "stream") return queue;
    special.set(name, "a stream keeps the messages that were consumed");
    return undefined;
  };

  return {
    async count(name): Promise<ReceiverCounts | UncountedQueue> {
      const managed = await describe(name);
      const reported = countsOf(managed);
      const uncounted = special.get(name);
      if (uncounted !== undefined) return reported ?? { uncounted };
      try {
        const { messageCount, consumerCount } = await countQueue(connection, name);
        // A quorum queue whose leader does not answer is reported as empty and without consumers.
        if (
          messageCount + consumerCount === 0 &&
          managed?.type === "quorum" &&
          hasSuspectCounts(managed)
        )
          throw new BrokerUnavailableError(NAME, `queue '${name}' has conflicting counts`);
        // The messages of a consumer that has just left are among the ready ones again.
        const held = consumerCount === 0 ? 0 : (managed?.messages_unacknowledged ?? 0);
        return {
          backlog: messageCount + held,
          isComplete: reported?.backlog === 0,
          ageMs: STATISTICS_AGE_MS,
          consumers: consumerCount,
          hasConsumers: consumerCount > 0,
          ...totalsOf(managed),
        };
      } catch (error) {
        if (error instanceof BrokerDeniedError && reported !== undefined) return reported;
        throw error;
      }
    },
    listConsumers: async () =>
      ((await api.list("queues", "name")) as readonly ManagedQueue[]).map(({ name }) => name),
    async listAddresses(inputs, isReceiver) {
      const topology = {
        queues: await api.list("queues", QUEUE_COLUMNS),
        exchanges: await api.list("exchanges", "name,type,internal,auto_delete,arguments"),
        bindings: await api.list("bindings", "source,destination,destination_type,routing_key"),
      } as ManagedTopology;
      return addressesOf(topology, inputs, options.scope, isReceiver);
    },
    isListingOptional: !options.management,
    close() {
      closed.abort();
      return connection.close();
    },
  };
}

function countsOf(queue: ManagedQueue | undefined): ReceiverCounts | undefined {
  const { messages: backlog, consumers } = queue ?? {};
  if (typeof backlog !== "number" || typeof consumers !== "number") return undefined;
  return {
    backlog,
    isComplete: true,
    ageMs: STATISTICS_AGE_MS,
    consumers,
    hasConsumers: consumers > 0,
    ...totalsOf(queue),
  };
}

/** Whether to distrust a quorum queue's zero counts: the management API reports consumers, or the queue has lost its majority. */
function hasSuspectCounts({ consumers, members = [], online }: ManagedQueue): boolean {
  return Boolean(consumers) || (online !== undefined && 2 * online.length <= members.length);
}

/** The running totals of acknowledgements and polls. A delivery with automatic acknowledgement counts as acknowledged. */
function totalsOf(queue: ManagedQueue | undefined): Pick<ReceiverCounts, "acks" | "polls"> {
  const stats = queue?.message_stats;
  if (!stats) return {};
  const sumOf = (...names: string[]) => names.reduce((sum, name) => sum + (stats[name] ?? 0), 0);
  return {
    acks: sumOf("ack", "deliver_no_ack", "get_no_ack"),
    polls: sumOf("get", "get_no_ack", "get_empty"),
  };
}
