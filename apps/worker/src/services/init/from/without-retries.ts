import { hasFailureHeaders, matchesAddress, type Sample } from "@sagascope/core/internal";
import { groupBy } from "@sagascope/core/internal/group-by";
import type { Address, Survey } from "./survey.ts";

/**
 * A RabbitMQ survey without retried messages, and without the routing keys that carry nothing else. A delay queue may also
 * be a timer, so its key stays if most of its sampled messages have a body that no other key has carried.
 */
export function withoutRetries(survey: Survey): Survey {
  const samplesAt = groupBy(survey.samples, ({ address }) => address);
  const bodyOf = ({ message }: Sample) => Buffer.from(message.body).toString("base64");
  const samplesWith = ({ name, isFanout }: Address, keys: readonly string[] = []) =>
    (samplesAt.get(name) ?? []).filter(({ message }) =>
      keys.some(
        (key) => isFanout || matchesAddress("amqp", key, `${message.properties.routingKey}`),
      ),
    );
  const directSamplesOf = (address: Address) =>
    samplesWith(
      address,
      address.routingKeys?.filter((key) => !address.retryKeys?.includes(key)),
    );
  const isFirstAttempt = ({ message }: Sample) => !hasFailureHeaders(message);
  const originals = new Set(
    survey.addresses.flatMap(directSamplesOf).filter(isFirstAttempt).map(bodyOf),
  );
  const isNew = (sample: Sample) => sample.failure === undefined && !originals.has(bodyOf(sample));

  const unobserved = [...survey.unobserved];
  const addresses = survey.addresses.flatMap((address) => {
    const { name, retryKeys } = address;
    const routingKeys = address.routingKeys?.filter((key) => {
      if (!retryKeys?.includes(key)) return true;
      const own = samplesWith(address, [key]);
      return own.filter(isNew).length * 2 > own.length;
    });
    const hasOnlyFailures = samplesAt.get(name)?.every(({ failure }) => failure !== undefined);
    if (routingKeys?.length && !hasOnlyFailures) return { ...address, routingKeys };
    const reason = `it carries only ${hasOnlyFailures ? "failed messages" : "retries"}`;
    unobserved.push({ kind: "exchange", name, reason });
    return [];
  });
  const kept = new Set(addresses.flatMap((address) => samplesWith(address, address.routingKeys)));
  const samples = survey.samples.filter(
    (one) => kept.has(one) && (isFirstAttempt(one) || isNew(one)),
  );
  return { ...survey, addresses, samples, unobserved };
}
