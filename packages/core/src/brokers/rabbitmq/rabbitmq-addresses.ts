import { groupBy } from "../../kernel/group-by.ts";
import { matchesAddress } from "../address-pattern.ts";
import { type BrokerAddress, bindingKeysOf } from "../broker-address.ts";
import type { ListedAddress } from "../broker-monitor.ts";
import { isDeadLetterName, isIgnoredOnRabbit, isSelectedName } from "../infrastructure-names.ts";
import { type QueueRole, roleOfQueue } from "./queue-role.ts";

type Table = Readonly<Record<string, unknown>>;

/** A queue as the management API describes it. Without statistics it has no counts, and may lack its policy. */
export interface ManagedQueue {
  readonly name: string;
  readonly type?: string;
  readonly exclusive?: boolean;
  readonly auto_delete?: boolean;
  readonly arguments?: Table;
  readonly effective_policy_definition?: Table;
  readonly consumers?: number;
  readonly messages?: number;
  readonly messages_unacknowledged?: number;
  readonly message_stats?: Readonly<Record<string, number | undefined>>;
  /** The nodes of a quorum queue, and those of them that are running. */
  readonly members?: readonly string[];
  readonly online?: readonly string[];
}

/** One virtual host, as the management API lists it. */
export interface ManagedTopology {
  readonly queues: readonly ManagedQueue[];
  readonly exchanges: readonly {
    readonly name: string;
    readonly type: string;
    readonly internal?: boolean;
    readonly auto_delete?: boolean;
    readonly arguments?: Table;
  }[];
  readonly bindings: readonly {
    readonly source: string;
    readonly destination: string;
    readonly destination_type: string;
    readonly routing_key: string;
  }[];
}

/** An intake can bind only to these. */
const COPYING_TYPES: readonly unknown[] = ["direct", "topic", "fanout"];

export function settingOf(queue: ManagedQueue, name: string): unknown {
  return queue.arguments?.[`x-${name}`] ?? queue.effective_policy_definition?.[name];
}

/** The bindings that lead to a service's lasting queue, and the queues among those that get what an input gets. */
export function addressesOf(
  { queues, exchanges, bindings }: ManagedTopology,
  inputs: readonly BrokerAddress[],
  scope: readonly string[] | undefined,
  isReceiver: (queue: string) => boolean,
): readonly ListedAddress[] {
  const isWanted = (name: string): boolean =>
    !isIgnoredOnRabbit(name) &&
    !isDeadLetterName(name) &&
    isSelectedName(exclusionsOf(scope), name);
  const services = new Set(
    queues
      .filter(isLasting)
      .map(({ name }) => name)
      .filter(isWanted),
  );
  const bySource = groupBy(bindings, ({ source }) => source);
  const inputsAt = groupBy(inputs, ({ exchange }) => exchange);
  const queuesOf = (binding: ManagedTopology["bindings"][number], seen: Set<string>): string[] => {
    const { destination } = binding;
    if (binding.destination_type === "queue") return services.has(destination) ? [destination] : [];
    if (seen.has(destination)) return [];
    seen.add(destination);
    return (bySource.get(destination) ?? []).flatMap((next) => queuesOf(next, seen));
  };
  // These get only what has failed or could not be routed.
  const secondary = new Set([
    ...queues
      .filter((one) => roleOf(one) !== "retry")
      .map((one) => settingOf(one, "dead-letter-exchange")),
    ...exchanges.map((one) => one.arguments?.["alternate-exchange"]),
  ]);

  return exchanges.flatMap(({ name, type: declared, internal, auto_delete, arguments: own }) => {
    const type = declared === "x-delayed-message" ? own?.["x-delayed-type"] : declared;
    const keys = inputsAt.get(name)?.flatMap(bindingKeysOf);
    const isCandidate =
      !internal && !auto_delete && !secondary.has(name) && isSelectedName(scope, name);
    if (name === "" || !COPYING_TYPES.includes(type) || !isWanted(name)) return [];
    if (keys === undefined && !isCandidate) return [];
    return (bySource.get(name) ?? []).flatMap((binding): ListedAddress[] => {
      const reached = queuesOf(binding, new Set([name]));
      const key = type === "fanout" ? "" : binding.routing_key;
      const isObserved = keys?.some((own) => covers(type, own, key)) === true;
      const receivers = (isObserved ? reached : []).map(
        (queue): ListedAddress => ({ kind: "queue", name: queue, isObserved: isReceiver(queue) }),
      );
      const [queue] = reached;
      return queue === undefined
        ? []
        : [{ kind: "binding", name, key, queue, isObserved }, ...receivers];
    });
  });
}

/** A scope selects exchanges. The queues of a selected exchange can have any name. */
function exclusionsOf(scope: readonly string[] | undefined): readonly string[] | undefined {
  return scope?.filter((pattern) => pattern.startsWith("!"));
}

function isLasting(queue: ManagedQueue): boolean {
  const isTemporary =
    queue.exclusive || queue.auto_delete || settingOf(queue, "expires") !== undefined;
  return !isTemporary && roleOf(queue) === "service";
}

function roleOf(queue: ManagedQueue): QueueRole {
  const [hasTtl, hasDeadLetterExchange] = [
    settingOf(queue, "message-ttl") !== undefined,
    settingOf(queue, "dead-letter-exchange") !== undefined,
  ];
  return roleOfQueue({ ...queue, consumers: queue.consumers ?? 0, hasTtl, hasDeadLetterExchange });
}

/** Whether the key `own` matches every message that `key` matches. */
function covers(type: unknown, own: string, key: string): boolean {
  if (type === "fanout" || own === key) return true;
  if (type !== "topic") return false;
  // Only a wildcard matches the word `*`, and only `#` matches both none and several.
  const withWords = (count: number): string =>
    key
      .split(".")
      .flatMap((word) => (word === "#" ? Array<string>(count).fill("*") : word))
      .join(".");
  return [0, 1, 8].every((count) => matchesAddress("amqp", own, withWords(count)));
}
