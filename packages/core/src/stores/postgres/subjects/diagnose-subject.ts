import { diagnose, type SubjectDiagnosis } from "../../../operations/diagnosis/diagnose.ts";
import { awaitedRequest } from "../../../operations/diagnosis/saga-waits.ts";
import type { Sql } from "../sql.ts";
import { readCommandFacts } from "./read-command-facts.ts";
import { readSubjectFacts } from "./read-subject-facts.ts";

/**
 * Where a subject is in every machine, with the root cause followed across machines. Error texts are masked.
 *
 * @param options.isPartial - `sql` shows only some machines
 */
export async function diagnoseSubject(
  sql: Sql,
  subject: string,
  { isPartial = false }: { readonly isPartial?: boolean } = {},
): Promise<SubjectDiagnosis> {
  const facts = await readSubjectFacts(sql, subject);
  const requesting = new Set(facts.instances.filter(awaitedRequest).map((one) => one.subject));
  const commands =
    isPartial || requesting.size === 0 ? {} : await readCommandFacts(sql, [...requesting]);
  return diagnose({ ...facts, ...commands, isPartial });
}
