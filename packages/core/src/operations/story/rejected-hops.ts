import { isImported, rejecterOf } from "../diagnosis/observed-flow.ts";
import type { LetterFacts } from "../diagnosis/subject-facts.ts";
import type { StoryEnvelope } from "./story.ts";

/**
 * Add each imported dead letter that names no envelope by its id to the newest envelope with its subject and type. Plain
 * messages often have no id. Every imported dead letter's consumer gets the name of the service that rejected it.
 */
export function withRejections(
  envelopes: readonly StoryEnvelope[],
  letters: readonly LetterFacts[],
): readonly StoryEnvelope[] {
  const named = new Set(envelopes.flatMap(({ consumers }) => consumers.map((one) => one.letterId)));
  const rejections = letters
    .filter((letter) => isImported(letter) && !named.has(letter.id))
    .map(({ id, consumer, subject, eventType }) => ({
      of: envelopes.findLast((one) => one.subject === subject && one.type === eventType),
      by: {
        name: consumer,
        isMachine: false,
        subject,
        outcome: "failed",
        letterId: id,
        revision: null,
      } as const,
    }));
  const names = new Map(letters.filter(isImported).map((one) => [one.id, rejecterOf(one)]));
  return envelopes.map((envelope) => ({
    ...envelope,
    consumers: [
      ...envelope.consumers,
      ...rejections.flatMap(({ of, by }) => (of === envelope ? by : [])),
    ].map((one) => ({ ...one, name: names.get(one.letterId ?? "") ?? one.name })),
  }));
}
