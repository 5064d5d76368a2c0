import type { StoryReport } from "@sagascope/core/internal";
import { mostUrgentStatus, type StatusFacts } from "@sagascope/core/internal/status";

/** Another subject of a story. */
interface StorySubject {
  readonly subject: string;
  /** That of its most urgent instance. */
  readonly status: StatusFacts;
}

/** The subjects that a story has started, other than `current`. Those with a dead letter come first. */
export function startedSubjectsOf(story: StoryReport, current: string): StorySubject[] {
  const { instances, letters } = story;
  const started = instances.filter(
    ({ relation, subject }) => relation === "started" && subject !== current,
  );
  const hasFailed = (subject: string): number =>
    Number(letters.some((one) => one.subject === subject));
  return [...new Set(started.map(({ subject }) => subject))]
    .sort((one, other) => hasFailed(other) - hasFailed(one))
    .flatMap((subject) => {
      const own = started.filter((one) => one.subject === subject);
      const urgent = mostUrgentStatus(own);
      const status =
        own.find(
          (one) => one.displayStatus === urgent && (one.shownAs ?? one.retries ?? one.remains),
        ) ?? own.find((one) => one.displayStatus === urgent);
      return status ? { subject, status } : [];
    });
}
