// Asks the product about an order. This is the only file that calls the diagnosis.

import { outlineOf } from "../../../packages/core/src/operations/diagnosis/lead-text.ts";
import type { Story } from "../../../packages/core/src/operations/story/story.ts";
import type { Sql } from "../../../packages/core/src/stores/postgres/sql.ts";
import { readStory } from "../../../packages/core/src/stores/postgres/story/read-story.ts";
import {
  diagnoseSubject,
  type SubjectReport,
} from "../../../packages/core/src/stores/postgres/subjects/diagnose-subject.ts";
import type { Place } from "./company.ts";

export type Diagnosis = NonNullable<SubjectReport["diagnosis"]>;
export type Cause = Diagnosis["causes"][number];

/** What the product says about an order. */
export interface Answer {
  readonly diagnosis: Diagnosis | undefined;
  readonly overall?: SubjectReport["overall"];
  /** The diagnosis of the order's own instance, as its tab shows it. */
  readonly own?: readonly Diagnosis[];
  /** The lines of the chain that its page shows below the lead. */
  readonly chain?: readonly string[];
  readonly envelopes?: Story["envelopes"];
  /** The instances of its story, and those that its report lists. */
  readonly instances: readonly Place[];
  /** The dead letters that its report lists. */
  readonly letterIds: readonly string[];
  /** If the subject was also asked for without its machine: the choices that came back. */
  readonly choices?: readonly (Place & { readonly diagnosis: Diagnosis | undefined })[];
  /** With `choices`: the diagnosis that a program gets if it does not read them. */
  readonly unchosen?: Diagnosis | undefined;
}

/**
 * @param how - `bare`: by the subject alone. `machine`: with the machine. `both`: with the machine, and by the subject
 *   alone for its choices.
 */
export async function ask(
  sql: Sql,
  { machineId, subject }: Place,
  how: "bare" | "machine" | "both",
): Promise<Answer> {
  const named = how === "bare" ? undefined : machineId;
  const story = await readStory(sql, subject, named);
  const report = await diagnoseSubject(
    sql,
    subject,
    named === undefined ? {} : { machineId: named },
  );
  const bare = how === "both" ? await diagnoseSubject(sql, subject) : report;
  const [first] = report.diagnosis ? shownOf(report.diagnosis).causes : [];
  return {
    diagnosis: report.diagnosis,
    overall: report.overall,
    own: report.instances.flatMap((one) => (one.machineId === machineId ? one.diagnosis : [])),
    chain: first ? outlineOf(first).hops.map(({ text }) => text) : [],
    envelopes: story.envelopes,
    instances: [...story.instances, ...report.instances, ...(report.story?.instances ?? [])],
    letterIds: [...report.letters, ...(report.story?.letters ?? [])].map(({ id }) => id),
    ...(how !== "machine" && { choices: bare.choices ?? [], unchosen: bare.diagnosis }),
  };
}

/** A diagnosis with the causes that a person is shown. */
export function shownOf(diagnosis: Diagnosis): Diagnosis {
  const { causesWithoutLateEvents: causes } = diagnosis;
  return causes?.[0] ? { ...diagnosis, status: causes[0].status, causes } : diagnosis;
}
