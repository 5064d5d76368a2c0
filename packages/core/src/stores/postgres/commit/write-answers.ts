import type { StepCommit } from "../../../ports/step-commit.ts";
import { ANSWER_TTL_MS, answerScope } from "../../../ports/stored-answer.ts";
import { overRows } from "../over-rows.ts";
import type { Statement } from "../statement.ts";

/** If an envelope is delivered again, for example after it was kept, its first answer is not overwritten. */
const insertAnswers = overRows(
  "write answers",
  { scope: "text", key: "text", answer: "json" },
  (rows) => `
  INSERT INTO sagascope.inbox (scope, key, fingerprint, receipt, expires_at)
  SELECT r.scope, r.key, '', r.answer, clock_timestamp() + interval '${ANSWER_TTL_MS} milliseconds' FROM ${rows} r
  ON CONFLICT DO NOTHING`,
);

/** The statement that writes the answers for which clients wait. */
export function writeAnswers(commits: readonly StepCommit[]): readonly Statement[] {
  const rows = commits.flatMap((commit) =>
    commit.answer
      ? [[answerScope(commit), commit.answer.answerId, JSON.stringify(commit.answer.answer)]]
      : [],
  );
  return rows.length === 0 ? [] : [insertAnswers(rows)];
}
