import { openKafkaSampler, type Sampling } from "@sagascope/core/internal";
import type { Consumer, Survey, Unobserved } from "./survey.ts";

/** The topics of Kafka, Schema Registry, Streams and Connect, and those that repeat a failed record. */
const INTERNAL_TOPIC =
  /^_|-(changelog|repartition)$|^connect-(configs?|offsets|status)$|[.-]retry(-\d+)?$/;
const DEAD_LETTER_TOPIC = /[._-]dl[tq]$/i;
const IGNORED_GROUP = /^(sagascope\b|console-consumer-|anonymous\.|_)/;

/** Read the newest records of each topic, and which groups have committed offsets on them. */
export async function surveyKafka(
  url: string,
  signal: AbortSignal,
  start: (addresses: number) => Sampling,
): Promise<Survey> {
  const sampler = await openKafkaSampler(url);
  try {
    const all = sampler.topics.filter((topic) => !INTERNAL_TOPIC.test(topic));
    const topics = all.filter((topic) => !DEAD_LETTER_TOPIC.test(topic));
    const { samples, unread } =
      topics.length === 0
        ? { samples: [], unread: [] }
        : await sampler.read(topics, start(topics.length));
    const reason = "it did not answer in time, or the account may not read it";
    const unobserved = unread.map((name): Unobserved => ({ kind: "topic", name, reason }));

    const sampled = [...new Set(samples.map(({ address }) => address))];
    const consumers: Consumer[] = [];
    const skip = (name: string) => (error: Error) => {
      unobserved.push({ kind: "consumer group", name, reason: error.message });
      return [];
    };
    const groups = sampled.length === 0 ? [] : await sampler.listGroups().catch(skip("*"));
    for (const name of groups.filter((group) => !IGNORED_GROUP.test(group))) {
      signal.throwIfAborted();
      const own = new Set(await sampler.topicsOf(name, sampled).catch(skip(name)));
      consumers.push({ name, receives: ({ address }) => own.has(address) });
    }
    return {
      broker: "kafka",
      addresses: topics.filter((name) => !unread.includes(name)).map((name) => ({ name })),
      samples,
      consumers,
      deadLetterQueues: all
        .filter((topic) => DEAD_LETTER_TOPIC.test(topic))
        .map((queue) => ({
          name: queue,
          queue,
          covers: ({ address }) => address === queue.replace(DEAD_LETTER_TOPIC, ""),
        })),
      unobserved,
    };
  } finally {
    await sampler.close();
  }
}
