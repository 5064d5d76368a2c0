import {
  type DisplayStatus,
  mostUrgentStatus,
  type Remains,
} from "../../../kernel/display-status.ts";
import { diagnose, type SubjectDiagnosis } from "../../../operations/diagnosis/diagnose.ts";
import { awaitedRequest } from "../../../operations/diagnosis/saga-waits.ts";
import { withoutListeners } from "../../../sagas/saga-state.ts";
import { withDisplayStatus } from "../instances/read-statuses.ts";
import type { Sql } from "../sql.ts";
import { readCommandFacts } from "./read-command-facts.ts";
import { readSubjectFacts } from "./read-subject-facts.ts";

/** A subject's diagnosis, with its status and that of each instance. */
export interface SubjectReport extends SubjectDiagnosis {
  /** The most urgent status among the subject's instances; undefined if it has none. */
  readonly displayStatus: DisplayStatus | undefined;
  readonly instances: readonly (SubjectDiagnosis["instances"][number] & {
    readonly displayStatus: DisplayStatus;
    readonly remains?: Remains;
  })[];
}

/**
 * Report the subject's state in every machine, and trace the root cause of a problem across machines. Error texts are
 * masked.
 *
 * @param options.isPartial - whether `sql` can read only some machines
 */
export async function diagnoseSubject(
  sql: Sql,
  subject: string,
  { isPartial = false }: { readonly isPartial?: boolean } = {},
): Promise<SubjectReport> {
  const facts = await readSubjectFacts(sql, subject);
  const requesting = new Set(facts.instances.filter(awaitedRequest).map((one) => one.subject));
  const commands =
    isPartial || requesting.size === 0 ? {} : await readCommandFacts(sql, [...requesting]);
  const found = diagnose({ ...facts, ...commands, isPartial });
  const instances = await withDisplayStatus(sql, found.instances);
  return { ...found, instances, displayStatus: mostUrgentStatus(withoutListeners(instances)) };
}
