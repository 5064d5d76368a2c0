import {
  isDeadLetterName,
  isIgnoredGroup,
  isInternalTopic,
  isRetryName,
  isSelectedName,
  type KafkaSampler,
  type Sample,
} from "@sagascope/core/internal";
import { groupBy } from "@sagascope/core/internal/group-by";
import { distinct } from "./collections.ts";
import type { Consumer, DeadLetterQueue, Survey, SurveyOptions, Unobserved } from "./survey.ts";

/** Kafka creates this topic for the first share group. */
const SHARE_GROUPS_TOPIC = "__share_group_state";
const GROUPS_PER_NOTE = 25;

/** Read the newest records of each topic, and which groups have committed offsets on them. It closes the sampler. */
export async function surveyKafka(
  sampler: KafkaSampler,
  { scope, signal, start, note }: Omit<SurveyOptions, "url">,
): Promise<Survey> {
  try {
    const all = sampler.topics.filter((topic) => !isInternalTopic(topic) && !isRetryName(topic));
    const selected = all.filter((topic) => isSelectedName(scope, topic));
    // `shop.*` also means `error.shop.orders.billing`.
    const exclusions = scope?.filter((pattern) => pattern.startsWith("!"));
    const isTheirs = (topic: string) =>
      isDeadLetterName(topic) &&
      isSelectedName(exclusions, topic) &&
      selected.some((one) => topic.includes(one));
    const topics = distinct([...selected, ...all.filter(isTheirs)]);
    const { samples: records, unread } = topics.every(isDeadLetterName)
      ? { samples: [], unread: [] }
      : await sampler.read(topics, start(topics.length));
    const reason = "it did not answer in time, or the account may not read it";
    const unobserved = unread.map((name): Unobserved => ({ kind: "topic", name, reason }));

    const recordsAt = groupBy(records, ({ address }) => address);
    const readable = topics.filter((name) => !unread.includes(name));
    const failed = readable.filter((topic) => holdsFailures(topic, recordsAt.get(topic) ?? []));
    const addresses = readable.filter((topic) => !failed.includes(topic));
    const samples = addresses.flatMap((topic) => recordsAt.get(topic) ?? []);

    const sampled = addresses.filter((topic) => recordsAt.has(topic));
    const consumers: Consumer[] = [];
    const skip = (name: string) => (error: Error) => {
      unobserved.push({ kind: "consumer group", name, reason: error.message });
      return [];
    };
    const listed = sampled.length === 0 ? [] : await sampler.listGroups().catch(skip("*"));
    const groups = listed.filter((group) => !isIgnoredGroup(group));
    for (const [at, name] of groups.entries()) {
      signal.throwIfAborted();
      if (at % GROUPS_PER_NOTE === 0)
        note(`Reading the offsets of consumer group ${at + 1} of ${groups.length}.`);
      const own = new Set(await sampler.topicsOf(name, sampled).catch(skip(name)));
      consumers.push({ name, receives: ({ address }) => own.has(address) });
    }
    if (sampler.topics.includes(SHARE_GROUPS_TOPIC))
      skip("*")(new Error("Kafka's client lists no share groups; add their receivers yourself"));
    return {
      broker: "kafka",
      addresses: addresses.map((name) => ({ name })),
      samples,
      consumers,
      deadLetterQueues: failed.map((topic) => sourceOf(topic, recordsAt.get(topic) ?? [], groups)),
      unobserved,
    };
  } finally {
    await sampler.close();
  }
}

/** A service may forward a retried record's failure headers, so most records must have them. */
function holdsFailures(topic: string, records: readonly Sample[]): boolean {
  const failed = records.filter(({ failure }) => failure !== undefined && failure.topic !== topic);
  return isDeadLetterName(topic) || failed.length > 0.9 * records.length;
}

function sourceOf(
  queue: string,
  records: readonly Sample[],
  groups: readonly string[],
): DeadLetterQueue {
  const origins = distinct(records.map(({ failure }) => failure?.topic));
  // Spring Cloud Stream records the group only in the name, `error.<destination>.<group>`.
  const [group] = groups
    .filter((one) => queue.startsWith("error.") && queue.endsWith(`.${one}`))
    .sort((a, b) => b.length - a.length);
  const stem = queue.replace(/[._-]dl[tq]$|^dead-letter-topic-/i, "");
  return {
    name: group ?? queue,
    queue,
    covers: ({ address }) =>
      origins.includes(address) || address === stem || queue.startsWith(`error.${address}.`),
  };
}
