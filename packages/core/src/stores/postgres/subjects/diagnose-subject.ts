import {
  type DisplayStatus,
  mostUrgentStatus,
  type Remains,
  type ShownAs,
} from "../../../kernel/display-status.ts";
import { diagnose, type SubjectDiagnosis } from "../../../operations/diagnosis/diagnose.ts";
import { awaitedRequest } from "../../../operations/diagnosis/saga-waits.ts";
import type { Story } from "../../../operations/story/story.ts";
import { withoutListeners } from "../../../sagas/saga-state.ts";
import { withDisplayStatus } from "../instances/read-statuses.ts";
import type { Sql } from "../sql.ts";
import { readStory } from "../story/read-story.ts";
import { reportStory, type StoryReport } from "../story/report-story.ts";
import { readCommandFacts } from "./read-command-facts.ts";
import { readSubjectFacts } from "./read-subject-facts.ts";

/** A subject's diagnosis, with its status and that of each instance. */
export interface SubjectReport extends SubjectDiagnosis {
  /** The most urgent status among the subject's instances; undefined if it has none. */
  readonly displayStatus: DisplayStatus | undefined;
  readonly instances: readonly (SubjectDiagnosis["instances"][number] & {
    readonly displayStatus: DisplayStatus;
    readonly remains?: Remains;
    readonly shownAs?: ShownAs;
  })[];
  /** The story that the subject belongs to. Absent if nothing is recorded for it, and from a console before 0.8. */
  readonly story?: StoryReport;
}

/**
 * Report the subject's state in every machine, and trace the root cause of a problem across machines. Error texts are
 * masked.
 *
 * @param options.isPartial - whether `sql` can read only some machines
 * @param options.story - the subject's story, if the caller has read it
 */
export async function diagnoseSubject(
  sql: Sql,
  subject: string,
  {
    isPartial = false,
    story: known,
  }: { readonly isPartial?: boolean; readonly story?: Story } = {},
): Promise<SubjectReport> {
  const story = known ?? (await readStory(sql, subject));
  const facts = await readSubjectFacts(sql, subject, story);
  const requesting = new Set(facts.instances.filter(awaitedRequest).map((one) => one.subject));
  const commands =
    isPartial || requesting.size === 0 ? {} : await readCommandFacts(sql, [...requesting]);
  const found = diagnose({ ...facts, ...commands, isPartial });
  const instances = await withDisplayStatus(sql, found.instances);
  return {
    ...found,
    instances,
    displayStatus: mostUrgentStatus(withoutListeners(instances)),
    ...((found.diagnosis !== undefined || story.envelopes.length > 0) && {
      story: await reportStory(sql, story, facts, instances),
    }),
  };
}
