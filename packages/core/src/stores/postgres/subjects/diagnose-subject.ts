import { diagnose, type SubjectDiagnosis } from "../../../operations/diagnosis/diagnose.ts";
import type { Sql } from "../sql.ts";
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
  return diagnose({ ...(await readSubjectFacts(sql, subject)), isPartial });
}
