import type { ErrorRecord } from "../../../dead-letters/letter.ts";
import { reportsLateAnswer } from "../../../dead-letters/saga-errors.ts";
import type { LateReport } from "../../../ports/records.ts";
import { escapedJson } from "../escaped-json.ts";
import type { Sql } from "../sql.ts";

const OCCURRENCES = `
  SELECT o.number, o.errors, o.at > coalesce(s.cut_off_at, c.requested_at) AS "isNew"
  FROM sagascope.operator_command c
    LEFT JOIN sagascope.replay_job j ON j.id = ${escapedJson("c.parameters")} ->> 'jobId'
    LEFT JOIN sagascope.letter_selection s ON s.no = j.selection_no
    JOIN sagascope.dead_letter_occurrence o ON o.letter_id = $2
  WHERE c.id = $1 ORDER BY o.number DESC`;

interface Row {
  readonly number: number;
  readonly errors: readonly ErrorRecord[];
  readonly isNew: boolean;
}

/** See `CommandStore.findLateReport`. */
export async function findLateReport(
  sql: Sql,
  commandId: string,
  letterId: string,
): Promise<LateReport | undefined> {
  const rows = await sql.query<Row>("find late report", OCCURRENCES, [commandId, letterId]);
  for (const { number: occurrence, errors, isNew } of rows) {
    const error = errors.at(-1);
    if (error && reportsLateAnswer(error))
      return { name: error.name, message: error.message, occurrence, isNew };
  }
  return undefined;
}
