import type { BrokerMonitor, ReceiverCounts } from "../broker-monitor.ts";
import { BrokerAddressMissingError, BrokerDeniedError } from "../errors.ts";
import {
  isDeadLetterName,
  isInternalTopic,
  isRetryName,
  isSelectedName,
} from "../infrastructure-names.ts";
import { createReconnecting } from "../reconnecting.ts";
import { loadKafka } from "./kafka-client.ts";
import { classifyKafkaError, NAME } from "./kafka-errors.ts";
import { type LagReader, type ListedGroup, openLagReader, type PartitionLag } from "./kafka-lag.ts";
import type { KafkaSettingsInUse } from "./kafka-options.ts";
import { clientSettings } from "./kafka-settings.ts";

/** librdkafka's codes for a group's state: preparing a rebalance, completing one, and stable. */
const WITH_MEMBERS: readonly number[] = [1, 2, 3];
const EMPTY = 5;

/** @param allowedGroup - a group that the account may use; it is never joined */
export function kafkaMonitor(options: KafkaSettingsInUse, allowedGroup: string): BrokerMonitor {
  const { url, timeoutMs, connection = {}, scope } = options;
  const settings = clientSettings({ url, timeoutMs, connection });
  const readers = createReconnecting<LagReader>({
    broker: NAME,
    open: async () =>
      openLagReader(options.client ?? (await loadKafka()), settings, { timeoutMs, allowedGroup }),
    close: (reader) => reader.close(),
    // Start afresh after other errors, because the clients cache a topic's partitions for minutes.
    isAnswer: (error) => classifyKafkaError(error) instanceof BrokerDeniedError,
    isDenied: (error) => classifyKafkaError(error) instanceof BrokerDeniedError,
  });
  let inFlight: Promise<unknown> = Promise.resolve();
  const use = <Result>(act: (reader: LagReader) => Promise<Result>): Promise<Result> => {
    const result = readers.use(act);
    inFlight = result.catch(() => undefined);
    return result.catch((error: unknown) => {
      throw classifyKafkaError(error);
    });
  };

  return {
    async count(group, inputs) {
      const topics = [...new Set(inputs.flatMap(({ topic }) => topic ?? []))];
      const lags = await use((reader) => reader.readLag(group, topics));
      if (lags.length === 0) throw new BrokerAddressMissingError(NAME, `group '${group}'`);
      const groups = await use((reader) => reader.listGroups());
      return countsOf(lags, hasMembers(groups.find(({ groupId }) => groupId === group)));
    },
    listConsumers: async () =>
      (await use((reader) => reader.listGroups())).map(({ groupId }) => groupId),
    async listAddresses(inputs) {
      const observed = new Set(inputs.map(({ topic }) => topic));
      return (await use((reader) => reader.listTopics()))
        .filter((name) => ![isInternalTopic, isRetryName, isDeadLetterName].some((is) => is(name)))
        .filter((name) => isSelectedName(scope, name))
        .map((name) => ({ kind: "topic", name, isObserved: observed.has(name) }));
    },
    isListingOptional: false,
    async close() {
      // Closing during a request would free the client under it.
      for (let awaited: unknown; awaited !== inFlight; await awaited) awaited = inFlight;
      await readers.close();
    },
  };
}

/** Consumers that assign themselves partitions commit to a simple group, which never has members. */
function hasMembers(group: ListedGroup | undefined): boolean | undefined {
  if (group === undefined || group.isSimpleConsumerGroup) return undefined;
  if (group.state === EMPTY) return false;
  return WITH_MEMBERS.includes(group.state) || undefined;
}

function countsOf(
  lags: readonly PartitionLag[],
  hasConsumers: boolean | undefined,
): ReceiverCounts {
  // Without an offset, a running consumer may have begun at the partition's end.
  const counted = lags.filter(({ committed }) => committed !== undefined || hasConsumers === false);
  const offsets = lags.map(({ topic, partition, committed = -1, end, records }) => [
    `${topic} ${partition}`,
    [committed, records === 0 ? committed : end],
  ]);
  return {
    backlog: counted.reduce((sum, { records }) => sum + records, 0),
    isComplete: lags.every((lag) => lag.records === 0 || lag.committed !== undefined),
    hasConsumers,
    consumers: hasConsumers === false ? 0 : undefined,
    offsets: Object.fromEntries(offsets),
  };
}
