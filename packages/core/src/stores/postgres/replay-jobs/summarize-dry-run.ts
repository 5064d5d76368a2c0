import { checkCodeOf } from "../../../dead-letters/check-codes.ts";
import type { ReplayCheck } from "../../../operations/letters/replay-report.ts";
import { callLabel } from "../../../sagas/call-labels.ts";
import { maskTexts } from "../dead-letters/mask-texts.ts";
import type { Sql } from "../sql.ts";

const ITEMS_MAX = 2_000;
const WARNINGS_MAX = 10;
/** One text for all warnings about a shared message, which otherwise differ only in the ids that they name. */
const SAME_MESSAGE =
  "the same message failed in other consumers: one send resolves all of its dead letters";

const LIST_REPORTS = `
  SELECT i.letter_id AS "letterId", c.result -> 'checks' AS checks, c.result -> 'covers' AS covers,
         c.result -> 'effects' AS effects
  FROM (SELECT letter_id, command_id, state FROM sagascope.replay_item
        WHERE job_no = (SELECT no FROM sagascope.replay_job WHERE id = $1) ORDER BY ordinal LIMIT ${ITEMS_MAX}) i
  LEFT JOIN sagascope.operator_command c ON c.id = i.command_id AND i.state = 'succeeded'`;

interface Row {
  readonly letterId: string;
  readonly checks: readonly ReplayCheck[] | null;
  readonly covers: readonly string[] | null;
  readonly effects: readonly { readonly src: string }[] | null;
}

/** What the reports of a bulk dry run have in common. */
export interface DryRunSummary {
  /** The number of dead letters summarized, from the start of the job. */
  readonly letters: number;
  /** The warnings of the dead letters that passed, most frequent first. */
  readonly warnings: readonly { readonly text: string; readonly count: number }[];
  /** The number of distinct warnings that `warnings` omits. */
  readonly moreWarnings: number;
  /**
   * The number of dead letters that need no send of their own, because another dead letter in the job has the same
   * message.
   */
  readonly covered: number;
  /** The steps or services that the job would call first, each with the number of its items that call it. */
  readonly calls?: readonly { readonly name: string; readonly count: number }[];
}

/** Summarize the first reports of a bulk dry run. */
export async function summarizeDryRun(sql: Sql, jobId: string): Promise<DryRunSummary> {
  const rows = await sql.query<Row>("list reports of dry run", LIST_REPORTS, [jobId]);
  const counts = new Map<string, number>();
  const calls = new Map<string, number>();
  const coveredIds = new Set<string>();
  let covered = 0;
  for (const { letterId, checks, covers, effects } of rows) {
    if (checks === null) continue;
    for (const name of new Set(effects?.map(({ src }) => callLabel(src))))
      calls.set(name, (calls.get(name) ?? 0) + 1);
    for (const check of checks.filter(({ ok }) => !ok)) {
      const text = checkCodeOf(check) === "same_message" ? SAME_MESSAGE : check.detail;
      counts.set(text, (counts.get(text) ?? 0) + 1);
    }
    if (coveredIds.has(letterId)) covered += 1;
    for (const id of covers ?? []) coveredIds.add(id);
  }
  const warnings = [...counts]
    .map(([text, count]) => ({ text, count }))
    .sort((one, other) => other.count - one.count)
    .slice(0, WARNINGS_MAX);
  return {
    letters: rows.length,
    warnings: await maskTexts(sql, warnings, "text"),
    moreWarnings: counts.size - warnings.length,
    covered,
    ...(calls.size > 0 && { calls: [...calls].map(([name, count]) => ({ name, count })) }),
  };
}
