/** A queue, consumer group or durable consumer that reading creates at a broker, and that outlives the worker. */
export interface CreatedResource {
  /** Such as `durable queue 'orders.copy'`. */
  readonly description: string;
  /** Whether it holds its own copies of messages, and so grows while no worker runs. */
  readonly keepsFilling: boolean;
  /** The broker's command that deletes it. */
  readonly deleteCommand: string;
  /** Set if one command deletes several: `command`, followed by the `argument` of each. */
  readonly bulk?: { readonly plural: string; readonly command: string; readonly argument: string };
}

export function createdRabbitQueue(vhost: string, queue: string): CreatedResource {
  return {
    description: `durable queue '${queue}'`,
    keepsFilling: true,
    deleteCommand: `rabbitmqctl delete_queue -p ${shellWord(vhost)} ${shellWord(queue)}`,
  };
}

export function createdKafkaGroup(servers: string, group: string): CreatedResource {
  const command = `kafka-consumer-groups.sh --bootstrap-server ${shellWord(servers)} --delete`;
  const argument = `--group ${shellWord(group)}`;
  return {
    description: `consumer group '${group}'`,
    keepsFilling: false,
    deleteCommand: `${command} ${argument}`,
    bulk: { plural: "consumer groups", command, argument },
  };
}

export function createdNatsConsumer(stream: string, consumer: string): CreatedResource {
  return {
    description: `durable consumer '${consumer}'`,
    keepsFilling: false,
    deleteCommand: `nats consumer rm ${shellWord(stream)} ${shellWord(consumer)}`,
  };
}

export function createdRedisGroup(stream: string, group: string): CreatedResource {
  return {
    description: `consumer group '${group}'`,
    keepsFilling: false,
    deleteCommand: `redis-cli XGROUP DESTROY ${shellWord(stream)} ${shellWord(group)}`,
  };
}

/** Quote a text for a shell, if it needs that. */
export function shellWord(text: string): string {
  return /^[\w.,:/-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`;
}
