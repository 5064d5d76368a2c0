import type { Sample } from "@sagascope/core/internal";
import { z } from "zod";
import { distinct, groupBy } from "./collections.ts";
import type { DeadLetterQueue, Survey, Unobserved } from "./survey.ts";

/** Some versions write an empty table as `[]`. */
const table = z.record(z.string(), z.unknown()).catch({});
const exchangeSchema = z.object({
  name: z.string(),
  type: z.string(),
  internal: z.boolean().catch(false),
  arguments: table,
  policy: z.string().optional().catch(undefined),
});
const queueSchema = z.object({
  name: z.string(),
  consumers: z.number().catch(0),
  arguments: table,
  effective_policy_definition: table,
});
const bindingSchema = z.object({
  source: z.string(),
  destination: z.string(),
  destination_type: z.string(),
  routing_key: z.string(),
});

/** One virtual host, as the management API lists it. */
export const topologySchema = z.object({
  exchanges: z.array(exchangeSchema),
  queues: z.array(queueSchema),
  bindings: z.array(bindingSchema),
  /** Empty unless the account may read policies. */
  policies: z.array(z.object({ name: z.string(), definition: table })).catch([]),
});

export type Topology = z.infer<typeof topologySchema>;
type Queue = z.infer<typeof queueSchema>;
type Binding = z.infer<typeof bindingSchema>;

/** The way of a queue's failed messages to another queue. The default exchange has no binding. */
interface Failure {
  readonly from: string;
  readonly to: string;
  readonly binding: Binding | undefined;
}

/** Temporary queues, our own, and NServiceBus's delays and audit copies. */
const IGNORED = /^(amq\.gen-|sagascope\.|nsb\.|audit$)/;
/** Spring's queues for a consumer without a group. Their bindings are a service's, but their names change. */
const ANONYMOUS = /^spring\.gen-|\.anonymous\./;
const DEAD_LETTER_NAME = /(^|[._-])(dl[qx]|dead[._-]?letters?)([._-]|$)|(^|_)(error|skipped)$/i;
/** Other types, such as consistent hash, may give a message to our queue instead of the service's. */
const COPYING_TYPES = ["direct", "topic", "fanout"];

/** Decide which bindings to copy, and who receives what. */
export function readTopology(topology: Topology): Omit<Survey, "samples"> {
  const queues = topology.queues.filter(({ name }) => !IGNORED.test(name));
  const bindings = topology.bindings.filter(
    ({ source, destination }) =>
      source !== "" && !IGNORED.test(source) && !IGNORED.test(destination),
  );
  const bySource = groupBy(bindings, ({ source }) => source);
  const types = new Map(
    topology.exchanges.map(({ name, type, arguments: own }) => [
      name,
      type === "x-delayed-message" ? String(own["x-delayed-type"]) : type,
    ]),
  );
  const matching = (exchange: string, key: string) =>
    (bySource.get(exchange) ?? []).filter(({ routing_key: pattern }) =>
      isMatch(types.get(exchange), pattern, key),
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
  const receiverOf = (queue: string) => {
    const known = new Map<string, boolean>();
    return ({ address, message }: Sample): boolean => {
      const key = String(message.properties.routingKey);
      const id = JSON.stringify([address, key]);
      if (!known.has(id)) known.set(id, route(address, key).includes(queue));
      return known.get(id) === true;
    };
  };

  // A delay queue's dead-letter exchange is usually the main one.
  const failures = queues.flatMap((queue): Failure[] => {
    const exchange = settingOf(queue, "dead-letter-exchange");
    if (exchange === undefined || isDelay(queue)) return [];
    const key = settingOf(queue, "dead-letter-routing-key");
    if (exchange === "")
      return key === undefined ? [] : [{ from: queue.name, to: key, binding: undefined }];
    const inbound = bindings.filter((one) => isToQueue(one) && one.destination === queue.name);
    const keys = key === undefined ? [queue.name, ...inbound.map((one) => one.routing_key)] : [key];
    return distinct(keys.flatMap((one) => matching(exchange, one)))
      .filter((binding) => isToQueue(binding) && binding.destination !== queue.name)
      .map((binding) => ({ from: queue.name, to: binding.destination, binding }));
  });
  const failing = new Set(failures.map(({ binding }) => binding));
  const isForFailures = (exchange = "") => bySource.get(exchange)?.every((one) => failing.has(one));
  // Where one exchange routes both events and failures, a queue with a consumer is a service's.
  const holdsFailures = ({ name, consumers }: Queue) =>
    DEAD_LETTER_NAME.test(name) ||
    failures.some(
      ({ to, binding }) => to === name && (consumers === 0 || isForFailures(binding?.source)),
    );
  const failureQueues = queues.filter(holdsFailures);
  const serviceQueues = queues.filter((queue) => !holdsFailures(queue));
  const services = new Set(serviceQueues.map(({ name }) => name));

  const unobserved: Unobserved[] = [];
  const deadLetterQueues: DeadLetterQueue[] = [];
  for (const { name: queue } of failureQueues.filter((one) => !isDelay(one))) {
    // MassTransit publishes a queue's failures to an exchange that is named like its error queue.
    const published = bindings.filter((one) => one.source === queue && one.destination === queue);
    const own = [
      ...failures.filter(({ to }) => to === queue),
      ...published.flatMap((binding) =>
        queue.endsWith("_error") ? [{ from: queue.slice(0, -"_error".length), binding }] : [],
      ),
    ];
    const [name, ...sharers] = distinct(own.map(({ from }) => from));
    const [exchange] = distinct(own.map(({ binding }) => binding?.source));
    if (name === undefined || exchange === undefined || sharers.length > 0) {
      const problem = sharers.length > 0 ? "several queues share" : "no exchange is known to feed";
      const reason = `${problem} this dead-letter queue; add its source yourself`;
      unobserved.push({ kind: "queue", name: queue, reason });
    } else if (!deadLetterQueues.some((other) => other.name === name)) {
      const routingKeys = distinct(own.map(({ binding }) => binding?.routing_key));
      deadLetterQueues.push({
        name,
        queue,
        copy: { exchange, routingKeys },
        covers: receiverOf(name),
      });
    }
  }

  const alternates = topology.exchanges.map(
    ({ arguments: own, policy }) =>
      own["alternate-exchange"] ??
      topology.policies.find(({ name }) => name === policy)?.definition["alternate-exchange"],
  );
  const addresses = topology.exchanges.flatMap(({ name, internal }) => {
    const used = (bySource.get(name) ?? []).filter((one) =>
      (isToQueue(one) ? [one.destination] : route(one.destination)).some((to) => services.has(to)),
    );
    if (!bySource.has(name) && !/^(amq\.|$)/.test(name) && !IGNORED.test(name))
      unobserved.push({ kind: "exchange", name, reason: "no service's queue is bound to it" });
    if (used.length === 0 || internal || alternates.includes(name)) return [];
    if (!COPYING_TYPES.includes(types.get(name) ?? "")) {
      const reason = `an intake cannot bind to a ${types.get(name)} exchange`;
      unobserved.push({ kind: "exchange", name, reason });
      return [];
    }
    const getsForwarded = bindings.some((one) => !isToQueue(one) && one.destination === name);
    return [{ name, routingKeys: distinct(used.map((one) => one.routing_key)), getsForwarded }];
  });
  for (const name of services) {
    if (bindings.some((one) => isToQueue(one) && one.destination === name)) continue;
    if (ANONYMOUS.test(name)) continue;
    const reason = "only the default exchange reaches it, and that cannot be bound";
    unobserved.push({ kind: "queue", name, reason });
  }
  const consumers = serviceQueues
    .filter((queue) => !isDelay(queue) && !ANONYMOUS.test(queue.name))
    .map(({ name }) => ({ name, receives: receiverOf(name) }));
  return { broker: "rabbitmq", addresses, consumers, deadLetterQueues, unobserved };
}

function isToQueue({ destination_type }: Binding): boolean {
  return destination_type === "queue";
}

function settingOf(queue: Queue, name: string): string | undefined {
  const value = queue.arguments[`x-${name}`] ?? queue.effective_policy_definition[name];
  return value === undefined ? undefined : String(value);
}

function isDelay(queue: Queue): boolean {
  const has = (name: string) => settingOf(queue, name) !== undefined;
  return queue.consumers === 0 && has("message-ttl") && has("dead-letter-exchange");
}

function isMatch(type: string | undefined, pattern: string, key: string): boolean {
  if (type !== "topic") return type === "fanout" || (type === "direct" && pattern === key);
  const words = key === "" ? [] : key.split(".");
  // The numbers of words that the pattern so far can have matched.
  let ends = [0];
  for (const part of pattern === "" ? [] : pattern.split(".")) {
    const [first] = ends;
    if (first === undefined) return false;
    ends =
      part === "#"
        ? Array.from({ length: words.length - first + 1 }, (_, more) => first + more)
        : ends.flatMap((at) =>
            at < words.length && [words[at], "*"].includes(part) ? at + 1 : [],
          );
  }
  return ends.includes(words.length);
}
