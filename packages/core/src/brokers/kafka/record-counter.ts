import type {
  KafkaConsumer,
  KafkaMessage,
  KafkaPackage,
  KafkaPartition,
  KafkaSettings,
} from "./kafka-client.ts";
import type { OffsetRange } from "./kafka-inspector.ts";
import { ask, connect } from "./kafka-producer.ts";
import { withSafeTokenRefresh } from "./token-refresh.ts";

const CACHED_MAX = 10_000;
const BATCH = 100;

type Range = KafkaPartition & OffsetRange;

/** Counts the records between two offsets, which are fewer than the offsets in a transactional or compacted topic. */
export interface RecordCounter {
  readonly consumer: KafkaConsumer;
  /** Ranges must be of different partitions. Those that cannot be read in time are left out. */
  count(ranges: readonly Range[]): Promise<ReadonlyMap<Range, number>>;
  close(): Promise<void>;
}

/** Open a consumer that joins no group and commits nothing. */
export async function openRecordCounter(
  { KafkaConsumer }: KafkaPackage,
  settings: KafkaSettings,
  timeoutMs: number,
): Promise<RecordCounter> {
  const consumer = new KafkaConsumer({
    ...withSafeTokenRefresh(settings, timeoutMs, { onResult() {} }),
    "enable.auto.commit": false,
    "enable.auto.offset.store": false,
    "enable.partition.eof": true,
    "auto.offset.reset": "error",
    "isolation.level": "read_committed",
    "fetch.wait.max.ms": 50,
    "queued.max.messages.kbytes": 4_096,
  });
  consumer.on("event.error", () => undefined); // the affected calls report the same errors
  const close = () => new Promise<void>((resolve) => void consumer.disconnect(() => resolve()));
  await connect(consumer, timeoutMs).catch(async (error: unknown) => {
    await close();
    throw error;
  });
  consumer.setDefaultConsumeTimeout(20);

  const cached = new Map<string, number>();
  /** The ranges being read, by partition. */
  const open = new Map<string, { readonly range: Range; records: number }>();
  const keyOf = ({ topic, partition }: KafkaPartition): string => `${topic} ${partition}`;
  const idOf = (range: Range): string => `${keyOf(range)} ${range.start} ${range.end}`;
  const ends: Parameters<typeof reach>[0][] = [];
  consumer.on("partition.eof", (end) => ends.push(end));

  /** Note that a partition has been read up to, but not including, an offset. */
  function reach(at: KafkaPartition & { readonly offset: number }): void {
    const one = open.get(keyOf(at));
    if (one === undefined || at.offset < one.range.end) return;
    cached.set(idOf(one.range), one.records);
    open.delete(keyOf(at));
  }
  async function read(ranges: readonly Range[]): Promise<void> {
    for (const range of ranges) open.set(keyOf(range), { range, records: 0 });
    const assigned = ranges.map(({ topic, partition, start }) => ({
      topic,
      partition,
      offset: start,
    }));
    consumer.incrementalAssign(assigned);
    const deadlineMs = performance.now() + timeoutMs;
    while (open.size > 0 && performance.now() < deadlineMs) {
      const records = await ask<readonly KafkaMessage[]>((answer) =>
        consumer.consume(BATCH, answer),
      ).catch(() => undefined);
      if (records === undefined) break;
      for (const record of records) {
        const one = open.get(keyOf(record));
        if (one !== undefined && record.offset < one.range.end) one.records += 1;
        reach({ ...record, offset: record.offset + 1 });
      }
      // The client reports a partition's end before it returns the last records.
      for (const end of ends.splice(0)) reach(end);
    }
    open.clear();
    consumer.incrementalUnassign(assigned);
  }

  return {
    consumer,
    async count(ranges) {
      if (cached.size > CACHED_MAX) cached.clear();
      const unknown = ranges.filter((range) => !cached.has(idOf(range)));
      if (unknown.length > 0) await read(unknown);
      return new Map(
        ranges.flatMap((range) => {
          const records = cached.get(idOf(range));
          return records === undefined ? [] : [[range, records] as const];
        }),
      );
    },
    close,
  };
}
