import { findSilentIntakes, type SilentIntake } from "../../../dead-letters/silent-intakes.ts";
import {
  mostUrgentStatus,
  type ShownStatus,
  type StatusFacts,
} from "../../../kernel/display-status.ts";
import { omit } from "../../../kernel/omit.ts";
import { diagnose, type SubjectDiagnosis } from "../../../operations/diagnosis/diagnose.ts";
import { DIAGNOSIS_STATUSES, type Diagnosis } from "../../../operations/diagnosis/diagnosis.ts";
import { shownCausesOf } from "../../../operations/diagnosis/late-events.ts";
import { overallStatusOf } from "../../../operations/diagnosis/overall-status.ts";
import { isAt, type Position } from "../../../operations/diagnosis/place.ts";
import { awaitedRequest } from "../../../operations/diagnosis/saga-waits.ts";
import type { SubjectFacts } from "../../../operations/diagnosis/subject-facts.ts";
import type { Story } from "../../../operations/story/story.ts";
import { isNamesake } from "../../../operations/story/story-members.ts";
import { withoutListeners } from "../../../sagas/saga-state.ts";
import { withShownStatus } from "../instances/read-statuses.ts";
import { listLetterSources } from "../projects/letter-sources.ts";
import { findOrdersByField } from "../search/find-by-field.ts";
import type { Sql } from "../sql.ts";
import { readStory } from "../story/read-story.ts";
import { reportStory, type StoryReport } from "../story/report-story.ts";
import { readRetryTest } from "../traffic/order-events.ts";
import { compareSubject } from "../traffic/read-usually.ts";
import { listInputs } from "../workers/list-inputs.ts";
import { hasExpired } from "./has-expired.ts";
import { listSubjectsOfId } from "./list-subjects-of-id.ts";
import { readCommandFacts } from "./read-command-facts.ts";
import { readConsumers } from "./read-consumers.ts";
import { readSubjectFacts } from "./read-subject-facts.ts";

/** A subject's diagnosis, with its status and that of each instance. */
export interface SubjectReport extends SubjectDiagnosis {
  /**
   * The most urgent status among the subject's instances and those that `diagnosis` leads to. Undefined if it has no instance.
   */
  readonly shownStatus: ShownStatus | undefined;
  /** `shownStatus` with the retries behind it. Absent if the subject has no instance or has `choices`. */
  readonly overall?: StatusFacts | undefined;
  readonly instances: readonly (SubjectDiagnosis["instances"][number] & StatusFacts)[];
  /** The story that the subject belongs to. Absent if nothing is recorded for it. */
  readonly story?: StoryReport & {
    /** The instance that began the story, or that started the subject if that began it. A hidden one has no `machineId`. */
    readonly origin?:
      | { readonly subject: string; readonly machineId?: string | undefined }
      | undefined;
    /** Whether retention has deleted some of its earliest events or transitions. */
    readonly hasExpired?: boolean;
  };
  /**
   * Set if unrelated instances have the subject as their number, and no machine was given. The most urgent comes first.
   * `diagnosis` and `story` are then its own, but `diagnosis` offers no actions.
   */
  readonly choices?: readonly SubjectChoice[];
  /** Set if the reader sees neither a diagnosis nor an event: whether its role is limited, and a project has dead-letter sources. */
  readonly unrecorded?: {
    readonly isPartial: boolean;
    readonly hasSources: boolean;
    readonly silentIntakes?: readonly SilentIntake[];
    /** The recorded subjects that have the given one as their id, or else as the value of an observer's searchable field, if there are any. */
    readonly meant?: readonly string[];
  };
}

/** One of the things that have the same number. */
export interface SubjectChoice extends Position, Pick<SubjectReport, "shownStatus" | "overall"> {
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
  const stories = [story];
  const asked = new Set<string>();
  for (const { namesakes, coincident = [] } of stories) {
    // An instance of a story can have a story of its own too, as an order of a batch does.
    for (const other of [...namesakes, ...coincident]) {
      if (other.subject !== subject || asked.has(other.machineId)) continue;
      asked.add(other.machineId);
      const own = await readStory(sql, subject, other.machineId);
      if (stories.some((one) => one.subject === own.subject && one.machineId === own.machineId))
        continue;
      stories.push(own);
      reports.push(await diagnoseInStory(sql, subject, own, isPartial));
    }
  }
  return withChoices(reports, subject) ?? report;
}

const MEANT_MAX = 20;

async function listMeant(sql: Sql, text: string, isPartial: boolean): Promise<readonly string[]> {
  const ofId = await listSubjectsOfId(sql, text, isPartial);
  if (ofId.length > 0 || isPartial) return ofId;
  return (await findOrdersByField(sql, text)).slice(0, MEANT_MAX);
}

/** One report for several things with the same number, or undefined if there are no two. */
function withChoices(
  reports: readonly SubjectReport[],
  subject: string,
): SubjectReport | undefined {
  const found = reports
    .flatMap((report) => {
      const { diagnosis, shownStatus, overall, instances } = report;
      const machineId = instances[0]?.machineId ?? diagnosis?.causes[0]?.at.machineId;
      if (diagnosis === undefined || machineId === undefined) return [];
      return { report, choice: { machineId, subject, shownStatus, overall, diagnosis } };
    })
    .sort((one, other) => urgencyOf(one.choice) - urgencyOf(other.choice));
  if (found[0] === undefined || found.length === 1) return undefined;
  const instances = reports
    .flatMap((one) => one.instances)
    .filter((one, at, all) => all.findIndex(isAt(one)) === at)
    .sort((one, other) => one.startedAt.getTime() - other.startedAt.getTime());
  return {
    ...found[0].report,
    diagnosis: withoutActions(found[0].choice.diagnosis),
    instances,
    letters: [
      ...new Map(
        reports.flatMap((one) => one.letters.map((letter) => [letter.id, letter] as const)),
      ).values(),
    ],
    shownStatus: mostUrgentStatus(withoutListeners(instances))?.shownStatus,
    overall: undefined,
    choices: found.map(({ choice }) => choice),
  };
}

/** A program that does not read `choices` would otherwise repair whichever of them is the most urgent. */
function withoutActions(diagnosis: Diagnosis): Diagnosis {
  const strip = (causes: Diagnosis["causes"]) =>
    causes.map((one) => ({ ...omit(one, ["canRetryNow"]), actions: [] }));
  const { causes, causesWithoutLateEvents: others } = diagnosis;
  return {
    ...diagnosis,
    causes: strip(causes),
    ...(others && { causesWithoutLateEvents: strip(others) }),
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
  const consumers = await readConsumers(sql, facts);
  const isObserved = !isPartial && facts.instances.length === 0 && facts.observers.length > 0;
  const isRetry = isObserved ? await readRetryTest(sql, subject) : undefined;
  const events = facts.events.filter((one) => !isRetry?.(one));
  const read = { ...facts, ...commands, events, consumers, isPartial, readAt: new Date() };
  const plain = diagnose(read);
  const compared = story.subject === subject ? story.comparison : undefined;
  const found = shownCausesOf(plain.diagnosis).some(
    ({ problem, doubt }) => problem.kind === "last-seen" || (doubt?.seen.length ?? 0) > 1,
  )
    ? diagnose({ ...read, comparison: compared ?? (await compareSubject(sql, facts, subject)) })
    : plain;
  const instances = await withShownStatus(sql, found.instances);
  const own = {
    ...found,
    instances,
    shownStatus: mostUrgentStatus(withoutListeners(instances))?.shownStatus,
  };
  if (found.diagnosis === undefined && story.envelopes.length === 0) {
    const meant = await listMeant(sql, subject, isPartial);
    return {
      ...own,
      unrecorded: {
        isPartial,
        hasSources: (await listLetterSources(sql)).length > 0,
        ...findSilentIntakes(isPartial ? [] : await listInputs(sql)),
        // A subject that is recorded only in another machine than the given one is no id.
        ...(meant.length > 0 && !meant.includes(subject) && { meant }),
      },
    };
  }
  const report = await reportStory(sql, story, facts, instances);
  const members = facts.instances.filter((one) =>
    report.instances.some((each) => each.relation !== "shared" && isAt(one)(each)),
  );
  const overall = overallStatusOf(instances, found.diagnosis, report.instances);
  return {
    ...own,
    shownStatus: overall?.shownStatus ?? own.shownStatus,
    overall,
    story: {
      ...report,
      origin: originOf(story, facts),
      hasExpired: await hasExpired(sql, members, isPartial),
    },
  };
}

function originOf(story: Story, facts: Pick<SubjectFacts, "subject" | "instances">) {
  const subject = story.subject === facts.subject ? story.startedBy : story.subject;
  if (subject === undefined) return undefined;
  if (story.subject === facts.subject && story.startedByMachineId !== undefined)
    return { subject, machineId: story.startedByMachineId };
  const first = facts.instances.find((one) => one.subject === subject && !isNamesake(story, one));
  return { subject, machineId: first?.machineId };
}
