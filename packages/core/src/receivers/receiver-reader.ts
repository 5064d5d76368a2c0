import type { BrokerAddress } from "../brokers/broker-address.ts";
import {
  type BrokerMonitor,
  type ListedAddress,
  type MonitoredBroker,
  OPEN_MONITOR,
  type ReceiverProblem,
} from "../brokers/broker-monitor.ts";
import { groupBy } from "../kernel/group-by.ts";
import type { Project } from "../projects/define-project.ts";
import { inputOf, intakeTopic } from "../projects/intake.ts";
import { isOnlyObserved } from "../projects/observers.ts";
import type { ReceiverDefinition } from "../projects/project.ts";
import type { ReceiverSample } from "./receiver-record.ts";

/** A server from which a project observes existing services. */
export interface WatchedBroker {
  /** The same for all workers; never contains a credential. */
  readonly id: string;
  readonly name: string;
  /** The project's topics that it feeds. */
  readonly topics: readonly string[];
  readonly isListingOptional: boolean;
  listAddresses(): Promise<readonly ListedAddress[]>;
}

export interface WatchedReceiver {
  readonly name: string;
  readonly topic: string;
  readonly address: string;
  /** Never rejects. */
  read(): Promise<ReceiverSample>;
}

/** Asks a project's RabbitMQ and Kafka brokers about its receivers. It connects on first use; calls must not overlap. */
export interface ReceiverReader {
  readonly brokers: readonly WatchedBroker[];
  /** The receivers whose topic one of these brokers feeds. */
  readonly receivers: readonly WatchedReceiver[];
  close(): Promise<void>;
}

interface Server {
  readonly id: string;
  readonly name: string;
  readonly monitor: BrokerMonitor;
  readonly inputs: readonly { readonly topic: string; readonly from: BrokerAddress }[];
}

export function openReceiverReader(project: Project): ReceiverReader {
  const { receivers = [] } = project;
  const isWatched = (topic: string): boolean =>
    isOnlyObserved(project, topic) || receivers.some((one) => one.topic === topic);
  const servers = serversOf(project).filter(({ inputs }) =>
    inputs.some(({ topic }) => isWatched(topic)),
  );
  const named = new Set(receivers.map(addressOf));
  const isReceiver = (queue: string): boolean =>
    named.size === 0 || named.has(queue) || named.has(asWrittenByInit(queue));
  return {
    brokers: servers.map(({ id, name, monitor, inputs }) => ({
      id,
      name,
      topics: [...new Set(inputs.map(({ topic }) => topic))],
      isListingOptional: monitor.isListingOptional,
      listAddresses: () =>
        monitor.listAddresses(
          inputs.map(({ from }) => from),
          isReceiver,
        ),
    })),
    receivers: receivers.flatMap((receiver) => {
      const { name, topic, queue, group } = receiver;
      const unfit = queue !== undefined ? "kafka" : group !== undefined ? "rabbitmq" : undefined;
      const [first, ...others] = servers.filter(
        (server) => server.name !== unfit && server.inputs.some((one) => one.topic === topic),
      );
      if (first === undefined) return [];
      const read = async (): Promise<ReceiverSample> => {
        let sample = await readAt(first, receiver);
        for (const server of others) {
          const other = sample.problem && (await readAt(server, receiver));
          if (other && other.problem?.reason !== "missing") sample = other;
        }
        return sample;
      };
      return [{ name, topic, address: addressOf(receiver), read }];
    }),
    close: async () => void (await Promise.all(servers.map(({ monitor }) => monitor.close()))),
  };
}

/** Intakes may each have their own broker object for one server. */
function serversOf(project: Project): readonly Server[] {
  const intakes = (project.intakes ?? []).flatMap((intake) => {
    const { broker, from } = intake;
    const open = (broker as MonitoredBroker)[OPEN_MONITOR];
    if (open === undefined || typeof from === "string") return [];
    const { layout, group } = inputOf(project.name, { ...intake, from });
    const id = [broker.name, broker.server?.host, layout?.vhost].filter(Boolean).join(" ");
    return [
      {
        id,
        name: broker.name,
        topic: intakeTopic(intake),
        from,
        open: () => open(group?.name ?? ""),
      },
    ];
  });
  return [...groupBy(intakes, ({ id }) => id).values()].flatMap((inputs) =>
    inputs.slice(0, 1).map(({ id, name, open }) => ({ id, name, monitor: open(), inputs })),
  );
}

function addressOf({ name, queue, group }: ReceiverDefinition): string {
  return queue ?? group ?? name;
}

async function readAt(
  { name: broker, monitor, inputs }: Server,
  receiver: ReceiverDefinition,
): Promise<ReceiverSample> {
  const own = inputs.filter(({ topic }) => topic === receiver.topic).map(({ from }) => from);
  const read = (address: string): Promise<ReceiverSample> =>
    monitor.count(address, own).then(
      (counts): ReceiverSample =>
        "uncounted" in counts
          ? { broker, problem: { reason: "unsupported", detail: counts.uncounted } }
          : { broker, counts },
      (error: unknown) => ({ broker, problem: problemOf(error, broker) }),
    );
  const sample = await read(addressOf(receiver));
  const isNamed = (receiver.queue ?? receiver.group) !== undefined;
  if (isNamed || !["missing", "denied"].includes(sample.problem?.reason ?? "")) return sample;
  const names = await monitor.listConsumers().catch(() => []);
  const [only, ...others] = names.filter((name) => asWrittenByInit(name) === receiver.name);
  return only === undefined || only === receiver.name || others.length > 0 ? sample : read(only);
}

/** The name that `init --from` of 0.10 gave the receiver of a queue or group, whose own name it did not record. */
function asWrittenByInit(address: string): string {
  return address
    .replace(/[^\w.-]+/g, "-")
    .replace(/^[^A-Za-z0-9]+|-$/g, "")
    .slice(0, 90);
}

/** A client's own message is not stored, because it may quote a password. */
function problemOf(error: unknown, broker: string): ReceiverProblem {
  switch ((error as { readonly code?: unknown } | undefined)?.code) {
    case "BROKER_ADDRESS_MISSING":
      return { reason: "missing" };
    case "BROKER_DENIED": {
      const needed =
        broker === "kafka"
          ? "Describe on the group and on the intakes' topics"
          : "any permission on the queue (configure on RabbitMQ 4.2.6 and 4.3.0), or the tag 'management'";
      return { reason: "denied", detail: `the account needs ${needed}` };
    }
    default:
      return { reason: "unreachable" };
  }
}
