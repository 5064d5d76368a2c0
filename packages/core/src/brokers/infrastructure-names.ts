// What the names of other services' topics, queues and groups say about them. `init` and the worker's survey share these rules.

/** The topics of Kafka itself, Schema Registry, Streams, Connect, MirrorMaker and Debezium. */
const INTERNAL_TOPIC =
  /^_|-(changelog|repartition)$|-subscription-(registration|response)(-\d+)?-topic$|(^|[._-])connect[._-](.+[._-])?(configs?|offsets?|status(es)?)$|^mm2-|\.checkpoints\.internal$|(^|\.)heartbeats$|(^|[._-])schema-?(changes|history)([._-]|$)/i;
/** Spring Kafka writes `orders-retry-1000`, and Quarkus `orders_retry_10000`. PostgreSQL also evaluates this pattern. */
export const RETRY_NAME: RegExp =
  /^retry[.]|(^|[._-])retr(y|ies)([._-]?([0-9]+[a-z]{0,3}|exchange|topic))?$/i;
const DEAD_LETTER_NAME = /(^|[._-])(dl[qtx]|dead[._-]?letters?)([._-]|$)|(^|_)(error|skipped)$/i;
/** Spring Cloud Stream's `error.<destination>.<group>`. */
const CLOUD_STREAM_ERRORS = /^error\..+\../;
const IGNORED_GROUP = /^(sagascope\b|console-consumer-|anonymous\.|_)/;
/** Our own, and NServiceBus's delays and audit copies. */
const IGNORED_ON_RABBIT = /^(sagascope\.|nsb\.|audit$)/;
/** Queues that RabbitMQ, Spring or MassTransit names again at each start of a service. */
const GENERATED_NAME = /^(amq|spring)\.gen-|\.anonymous\.|_(bus|endpoint)_[a-z\d]{26}$/;

export function isInternalTopic(name: string): boolean {
  return INTERNAL_TOPIC.test(name);
}

/** Whether a topic, exchange or routing key is named like one that repeats failed messages. */
export function isRetryName(name: string): boolean {
  return RETRY_NAME.test(name);
}

/** Whether a topic, queue or exchange is named like a place for failed messages. */
export function isDeadLetterName(name: string): boolean {
  return DEAD_LETTER_NAME.test(name) || CLOUD_STREAM_ERRORS.test(name);
}

export function isIgnoredGroup(name: string): boolean {
  return IGNORED_GROUP.test(name);
}

/** Whether a queue or exchange is no service's, or has a {@link isGeneratedName generated name}. */
export function isIgnoredOnRabbit(name: string): boolean {
  return IGNORED_ON_RABBIT.test(name) || isGeneratedName(name);
}

export function isGeneratedName(name: string): boolean {
  return GENERATED_NAME.test(name);
}

/**
 * Whether a name matches any of the patterns, and none of those that begin with `!`. A `*` stands for any text. Without a
 * positive pattern, every name that is not excluded matches.
 */
export function isSelectedName(patterns: readonly string[] | undefined, name: string): boolean {
  const wanted = patterns?.filter((one) => !one.startsWith("!")) ?? [];
  const isExcluded = patterns?.some((one) => one.startsWith("!") && matches(one.slice(1), name));
  return !isExcluded && (wanted.length === 0 || wanted.some((one) => matches(one, name)));
}

function matches(pattern: string, name: string): boolean {
  const [first = "", ...others] = pattern.split("*");
  const last = others.pop();
  if (last === undefined) return name === first;
  let end = first.length;
  for (const part of others) {
    const start = name.indexOf(part, end);
    if (start < 0) return false;
    end = start + part.length;
  }
  return name.startsWith(first) && name.endsWith(last) && end <= name.length - last.length;
}
