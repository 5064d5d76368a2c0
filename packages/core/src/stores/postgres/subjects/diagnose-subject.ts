import {
  type DisplayStatus,
  mostUrgentStatus,
  type Remains,
  type ShownAs,
} from "../../../kernel/display-status.ts";
import { diagnose, type SubjectDiagnosis } from "../../../operations/diagnosis/diagnose.ts";
import { DIAGNOSIS_STATUSES, type Diagnosis } from "../../../operations/diagnosis/diagnosis.ts";
import { isAt, type Position } from "../../../operations/diagnosis/place.ts";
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
  /**
   * Set if the subject is the number of several unrelated things, and no machine was given. The most urgent comes first, and
   * `diagnosis` and `story` are then its own.
   */
  readonly choices?: readonly SubjectChoice[];
}

/** One of the things that have the same number. */
export interface SubjectChoice extends Position, Pick<SubjectReport, "displayStatus"> {
  readonly diagnosis: Diagnosis;
}

interface DiagnoseOptions {
  /** Whether `sql` can read only some machines. */
  readonly isPartial?: boolean;
  /** Says which is meant, if several things have the same number. */
  readonly machineId?: string | undefined;
  /** The story that the caller has read for the subject. */
  readonly story?: Story;
}

/**
 * Report the subject's state in every machine, and trace the root cause of a problem across machines. Error texts are
 * masked.
 */
export async function diagnoseSubject(
  sql: Sql,
  subject: string,
  { isPartial = false, machineId, story: known }: DiagnoseOptions = {},
): Promise<SubjectReport> {
  const story = known ?? (await readStory(sql, subject, machineId));
  const report = await diagnoseInStory(sql, subject, story, isPartial);
  if (machineId !== undefined) return report;
  const reports = [report];
  for (const namesake of story.namesakes.filter((one) => one.subject === subject)) {
    if (reports.some(({ instances }) => instances.some(isAt(namesake)))) continue;
    const own = await readStory(sql, subject, namesake.machineId);
    reports.push(await diagnoseInStory(sql, subject, own, isPartial));
  }
  return withChoices(reports, subject) ?? report;
}

/** One report for several things with the same number, or undefined if there are no two. */
function withChoices(
  reports: readonly SubjectReport[],
  subject: string,
): SubjectReport | undefined {
  const found = reports
    .flatMap((report) => {
      const { diagnosis, displayStatus, instances } = report;
      const machineId = instances[0]?.machineId ?? diagnosis?.causes[0]?.at.machineId;
      if (diagnosis === undefined || machineId === undefined) return [];
      return { report, choice: { machineId, subject, displayStatus, diagnosis } };
    })
    .sort((one, other) => urgencyOf(one.choice) - urgencyOf(other.choice));
  if (found[0] === undefined || found.length === 1) return undefined;
  const instances = reports
    .flatMap((one) => one.instances)
    .filter((one, at, all) => all.findIndex(isAt(one)) === at)
    .sort((one, other) => one.startedAt.getTime() - other.startedAt.getTime());
  return {
    ...found[0].report,
    instances,
    letters: [
      ...new Map(
        reports.flatMap((one) => one.letters.map((letter) => [letter.id, letter] as const)),
      ).values(),
    ],
    displayStatus: mostUrgentStatus(withoutListeners(instances)),
    choices: found.map(({ choice }) => choice),
  };
}

function urgencyOf({ diagnosis }: SubjectChoice): number {
  return DIAGNOSIS_STATUSES.indexOf(diagnosis.status);
}

async function diagnoseInStory(
  sql: Sql,
  subject: string,
  story: Story,
  isPartial: boolean,
): Promise<SubjectReport> {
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
