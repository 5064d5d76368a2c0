import type { StoryReport } from "@sagascope/core/internal";
import { groupBy } from "@sagascope/core/internal/group-by";
import { mostUrgentStatus, type StatusFacts } from "@sagascope/core/internal/status";
import { subjectKeyOf } from "@/trpc/subject-key.ts";

/** Another subject of a story. */
interface StorySubject {
  readonly subject: string;
  /** That of its oldest instance. */
  readonly machineId: string;
  /** That of its most urgent instance. */
  readonly status: StatusFacts;
}

/** The subjects that a story has started, other than `current`. Those with a dead letter come first. */
export function startedSubjectsOf(story: StoryReport, current: string): StorySubject[] {
  const { instances, letters } = story;
  const started = instances.filter(
    ({ relation, subject }) => relation === "started" && subject !== current,
  );
  const hasFailed = ({ subject }: StorySubject): number =>
    Number(letters.some((one) => one.subject === subject));
  return [...groupBy(started, (one) => JSON.stringify(subjectKeyOf(one))).values()]
    .flatMap((own) => {
      const [first] = own;
      const status = mostUrgentStatus(own);
      return first && status ? { subject: first.subject, machineId: first.machineId, status } : [];
    })
    .sort((one, other) => hasFailed(other) - hasFailed(one));
}
