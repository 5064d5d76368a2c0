import {
  isCatchAllKey,
  isGeneratedName,
  isIgnoredOnRabbit,
  isRetryName,
  isSelectedName,
  matchesAddress,
  roleOfQueue,
  type Sample,
} from "@sagascope/core/internal";
import { groupBy } from "@sagascope/core/internal/group-by";
import { distinct } from "./collections.ts";
import { isClassExchange } from "./frameworks.ts";
import {
  alternateOf,
  type Binding,
  type Exchange,
  type Queue,
  queueSetting,
  type Topology,
} from "./rabbitmq-listing.ts";
import type { Address, DeadLetterQueue, Survey, Unobserved } from "./survey.ts";

/** The way of a queue's failed messages to another queue. The default exchange has no binding. */
interface Failure {
  readonly from: string;
  readonly to: string;
  readonly binding: Binding | undefined;
}

/** Spring's queues for a consumer without a group. Unlike a debugging tap, they are always a service's. */
const SPRING_ANONYMOUS = /^spring\.gen-|\.anonymous\./;
const TEMPORARY_EXPIRY_MAX_MS = 600_000;
/** Other types, such as consistent hash, may give a message to our queue instead of the service's. */
const COPYING_TYPES = ["direct", "topic", "fanout"];
/** These give each message to one of their queues, so each queue receives every type. */
const SHARING_TYPES = ["x-consistent-hash", "x-modulus-hash", "x-random", "x-local-random"];

/**
 * Decide which bindings to copy, and who receives what.
 *
 * @param scope - the patterns that select exchanges
 * @param samples - messages whose headers may reveal further error queues
 */
export function readTopology(
  topology: Topology,
  scope?: readonly string[],
  samples: readonly Sample[] = [],
): Omit<Survey, "samples"> {
  const isForeign = (name: string) => !isIgnoredOnRabbit(name) || isGeneratedName(name);
  const queues = topology.queues.filter(({ name }) => isForeign(name));
  const bindings = topology.bindings.filter(
    ({ source, destination }) => source !== "" && isForeign(source) && isForeign(destination),
  );
  const bySource = groupBy(bindings, ({ source }) => source);
  const byQueue = groupBy(bindings.filter(isToQueue), ({ destination }) => destination);
  const forwardedTo = new Set(bindings.flatMap((one) => (isToQueue(one) ? [] : one.destination)));
  const types = new Map(
    topology.exchanges.map(({ name, type, arguments: own }) => [
      name,
      type === "x-delayed-message" ? String(own["x-delayed-type"]) : type,
    ]),
  );
  const settingOf = (queue: Queue, name: string) => queueSetting(topology, queue, name);
  const matching = (exchange: string, key: string) =>
    (bySource.get(exchange) ?? []).filter(({ routing_key: pattern }) =>
      isMatch(types.get(exchange) ?? "", pattern, key),
    );
  /** The queues that a message reaches, also through other exchanges. Without a key, those that any message may reach. */
  const route = (exchange: string, key?: string, seen = new Set<string>()): string[] => {
    if (seen.has(exchange)) return [];
    seen.add(exchange);
    const own = key === undefined ? (bySource.get(exchange) ?? []) : matching(exchange, key);
    return own.flatMap((one) =>
      isToQueue(one) ? one.destination : route(one.destination, key, seen),
    );
  };
  const routes = new Map<string, ReadonlySet<string>>();
  const receiverOf =
    (...wanted: readonly string[]) =>
    ({ address, message }: Sample): boolean => {
      const key = String(message.properties.routingKey);
      const id = `${address.length} ${address}${key}`;
      const reached = routes.get(id) ?? new Set(route(address, key));
      routes.set(id, reached);
      return wanted.some((queue) => reached.has(queue));
    };

  const byName = new Map(queues.map((queue) => [queue.name, queue]));
  const isErrorQueue = (name: string) =>
    roleOfQueue({ ...byName.get(name), name, hasTtl: false, hasDeadLetterExchange: false }) ===
    "error";
  const roleOf = (queue: Queue, getsFailures?: boolean) => {
    const exchange = settingOf(queue, "dead-letter-exchange");
    const targets = route(exchange ?? "");
    // If expired messages reach only error queues, the TTL is no retry delay: the queue belongs to a service, which may be
    // stopped.
    const isParking = targets.length > 0 && targets.every(isErrorQueue);
    const hasTtl = settingOf(queue, "message-ttl") !== undefined && !isParking;
    const hasDeadLetterExchange = exchange !== undefined;
    return roleOfQueue({ ...queue, hasTtl, hasDeadLetterExchange, getsFailures });
  };
  const delays = new Set(queues.flatMap((queue) => (roleOf(queue) === "retry" ? queue.name : [])));
  const isDelay = ({ name }: Queue) => delays.has(name);

  // A delay queue's dead-letter exchange is usually the main one.
  const failures = queues.flatMap((queue): Failure[] => {
    const exchange = settingOf(queue, "dead-letter-exchange");
    if (exchange === undefined || isDelay(queue)) return [];
    const key = settingOf(queue, "dead-letter-routing-key");
    if (exchange === "")
      return key === undefined ? [] : [{ from: queue.name, to: key, binding: undefined }];
    const inbound = byQueue.get(queue.name) ?? [];
    const keys = key === undefined ? [queue.name, ...inbound.map((one) => one.routing_key)] : [key];
    return distinct(keys.flatMap((one) => matching(exchange, one)))
      .filter((binding) => isToQueue(binding) && binding.destination !== queue.name)
      .map((binding) => ({ from: queue.name, to: binding.destination, binding }));
  });
  const failing = new Set(failures.map(({ binding }) => binding));
  const isForFailures = (exchange = "") => bySource.get(exchange)?.every((one) => failing.has(one));
  const isConsumed = receiverOf(
    ...queues.flatMap(({ name, consumers }) => (consumers ? name : [])),
  );
  /**
   * True if all of a queue's sampled messages are failures, false if one is an event that a service consumes, and otherwise
   * undefined.
   */
  const getsSampledFailures = (queue: string): boolean | undefined => {
    const own = samples.filter(receiverOf(queue));
    const events = own.filter(({ failure }) => failure === undefined);
    if (own.length > 0 && events.length === 0) return true;
    return events.some(isConsumed) ? false : undefined;
  };
  const holdsFailures = (queue: Queue) => {
    const routed = failures.filter(({ to }) => to === queue.name);
    const getsFailures =
      queue.consumers === 0 ? routed.length > 0 || getsSampledFailures(queue.name) : undefined;
    // A queue behind an exchange that routes nothing but failures holds them even if it has a consumer.
    return (
      roleOf(queue, getsFailures) === "error" ||
      routed.some(({ binding }) => isForFailures(binding?.source)) ||
      (routed.length > 0 && isDelay(queue))
    );
  };
  const namesOf = (own: readonly Queue[]) => new Set(own.map(({ name }) => name));
  const lasting = queues.filter((queue) => !isTemporary(queue));
  const temporary = namesOf(queues.filter(isTemporary));
  const serviceQueues = lasting.filter((queue) => !holdsFailures(queue));
  const services = namesOf(serviceQueues);

  const unobserved: Unobserved[] = [];
  const alternates = topology.exchanges.map((exchange) => alternateOf(topology, exchange));
  const keysTo = (exchange: string, wanted: (queue: string) => boolean) =>
    (bySource.get(exchange) ?? [])
      .filter((one) => (isToQueue(one) ? [one.destination] : route(one.destination)).some(wanted))
      .map((one) => one.routing_key);
  const addressOf = (exchange: Exchange): Address | string | undefined => {
    const { name, auto_delete: isAutoDelete } = exchange;
    const type = types.get(name) ?? "";
    const getsForwarded = forwardedTo.has(name);
    const keys = distinct(keysTo(name, (queue) => services.has(queue)));
    // Our binding would keep such an exchange alive, and removing the last one would delete it.
    if (keys.length === 0 && isAutoDelete) return "it exists only while a temporary queue reads it";
    // A lasting binding would take from the alternate exchange what a stopped service leaves to it.
    const mayExtend = alternateOf(topology, exchange) === undefined;
    const spring = keysTo(name, (queue) => SPRING_ANONYMOUS.test(queue));
    const others = keysTo(name, (queue) => mayExtend && temporary.has(queue)).filter(
      (key) => type === "fanout" || !isCatchAllKey(key),
    );
    const temporaryKeys = distinct([...spring, ...others]).filter((key) => !keys.includes(key));
    const routingKeys = [...keys, ...temporaryKeys];
    const isFanout = type === "fanout";
    // MassTransit redelivers through `<queue>_delay`, which is a delayed-message exchange.
    const isForRetries = isRetryName(name) || (exchange.type !== type && name.endsWith("_delay"));
    const direct = isForRetries
      ? []
      : keysTo(name, (queue) => services.has(queue) && !delays.has(queue));
    const retryKeys = keys.filter((key) => !direct.includes(key));
    const fanout = {
      ...{ name, routingKeys: [""], isFanout, getsForwarded },
      retryKeys: keys.length > 0 && direct.length === 0 ? [""] : [],
    };
    if (routingKeys.length === 0) {
      // MassTransit and NServiceBus publish an event without `mandatory`, so a binding changes nothing for them.
      if (isFanout && mayExtend && !getsForwarded && isClassExchange(name)) return fanout;
      const reached = route(name);
      const isPlumbing = /^(amq\.|$|(System|NServiceBus|MassTransit)[.:])/.test(name);
      return isPlumbing || reached.some((queue) => !temporary.has(queue))
        ? undefined
        : "no service's queue is bound to it";
    }
    if (!COPYING_TYPES.includes(type)) return `an intake cannot bind to a ${type} exchange`;
    return isFanout ? fanout : { name, routingKeys, temporaryKeys, retryKeys, getsForwarded };
  };
  const addresses = topology.exchanges.flatMap((exchange) => {
    const { name, internal } = exchange;
    if (isIgnoredOnRabbit(name) || !isSelectedName(scope, name)) return [];
    const found = internal || alternates.includes(name) ? undefined : addressOf(exchange);
    if (typeof found === "string") unobserved.push({ kind: "exchange", name, reason: found });
    return typeof found === "object" ? [found] : [];
  });
  const reached = new Set(addresses.flatMap(({ name }) => route(name)));
  const isInScope = (queue: string) => reached.has(queue) || isSelectedName(scope, queue);

  const deadLetterQueues: DeadLetterQueue[] = [];
  for (const { name: queue } of lasting.filter((one) => holdsFailures(one) && !isDelay(one))) {
    // MassTransit, NServiceBus and Spring publish failures themselves, so only the name says whose they are.
    const routed = failures.filter(({ to }) => to === queue);
    const stem = queue.replace(/^errors?[._-]|[._-](errors?|skipped|dl[qx])(?![a-z])/i, "");
    const named = [stem, stem.replace(/[._-]queue$/i, "")]
      .filter((one) => services.has(one))
      .slice(0, 1);
    const owners = routed.length > 0 ? distinct(routed.map(({ from }) => from)) : named;
    if (owners.length > 0 && !owners.some(isInScope)) continue;
    const inbound =
      routed.length > 0 ? distinct(routed.map(({ binding }) => binding)) : byQueue.get(queue);
    const [first, ...more] = groupBy(inbound ?? [], ({ source }) => source);
    if (
      first === undefined ||
      more.length > 0 ||
      !COPYING_TYPES.includes(types.get(first[0]) ?? "")
    ) {
      const reason =
        "its dead letters are not imported, because no single exchange can give copies of them. To import them, which removes them from the queue, add { name, url, queue, copy: false, ...order } to deadLetterSources";
      unobserved.push({ kind: "queue", name: queue, reason });
      continue;
    }
    const [exchange, own] = first;
    const [owner = queue] = owners;
    const isOwn = owners.length === 1 && !deadLetterQueues.some(({ name }) => name === owner);
    deadLetterQueues.push({
      name: isOwn ? owner : queue,
      queue,
      copy: { exchange, routingKeys: distinct(own.map((one) => one.routing_key)) },
      covers: receiverOf(...owners),
    });
  }
  const existing = namesOf(queues);
  for (const name of [...services].filter(isInScope)) {
    const inbound = byQueue.get(name) ?? [];
    const queue = `${name}_error`;
    if (inbound.length === 0 && !(delays.has(name) && isRetryName(name))) {
      const reason = "only the default exchange reaches it, and that cannot be bound";
      unobserved.push({ kind: "queue", name, reason });
    } else if (inbound.some(({ source }) => source === name) && !existing.has(queue)) {
      const copy = { exchange: queue, routingKeys: [""] };
      deadLetterQueues.push({ name, queue, copy, optional: true, covers: receiverOf(name) });
    }
  }
  const consumers = serviceQueues
    .filter((queue) => !isDelay(queue))
    .map(({ name }) => ({ name, receives: receiverOf(name) }));
  return { broker: "rabbitmq", addresses, consumers, deadLetterQueues, unobserved };
}

function isToQueue({ destination_type }: Binding): boolean {
  return destination_type === "queue";
}

/** Dapr's queues are deleted with their last consumer too, but are durable, and keep their names. */
function isTemporary(queue: Queue): boolean {
  return (
    queue.exclusive ||
    isGeneratedName(queue.name) ||
    (queue.auto_delete && !queue.durable) ||
    Number(queue.arguments["x-expires"]) <= TEMPORARY_EXPIRY_MAX_MS
  );
}

function isMatch(type: string, pattern: string, key: string): boolean {
  if (type === "direct") return pattern === key;
  if (type !== "topic") return type === "fanout" || SHARING_TYPES.includes(type);
  // An empty key has no word, and so matches no `*`.
  return key === "" ? /^(#(\.#)*)?$/.test(pattern) : matchesAddress("amqp", pattern, key);
}
