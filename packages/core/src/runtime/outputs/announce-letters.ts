import { letterEnvelope } from "../../dead-letters/letter-envelope.ts";
import type { Clock } from "../../kernel/clock.ts";
import type { EngineStores } from "../../ports/engine-stores.ts";
import type { EventWrite, StepCommit } from "../../ports/step-commit.ts";
import type { Project } from "../../projects/define-project.ts";
import { letterTopic } from "../../projects/names.ts";

/**
 * Wrap the stores so that dead letters of the configured topics are announced on `<topic>.dlq`, in the commit that
 * writes them.
 */
export function announceLetters(
  { announceLetters: topics = [] }: Pick<Project, "announceLetters">,
  stores: EngineStores,
  clock?: Clock,
): EngineStores {
  if (topics.length === 0) return stores;
  const announced = new Set(topics);
  const { lanes } = stores;
  const withAnnouncements = (commit: StepCommit): StepCommit => {
    const events = commit.deadLetters.flatMap((letter): readonly EventWrite[] => {
      const { topic } = letter;
      if (topic === undefined || !announced.has(topic)) return [];
      const envelope = letterEnvelope(letter, clock === undefined ? {} : { clock });
      return [{ topic: letterTopic(topic), envelope }];
    });
    return events.length === 0 ? commit : { ...commit, events: [...commit.events, ...events] };
  };
  return {
    ...stores,
    lanes: { ...lanes, commit: (commits) => lanes.commit(commits.map(withAnnouncements)) },
  };
}
