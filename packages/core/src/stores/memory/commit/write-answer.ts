import type { StepCommit } from "../../../ports/step-commit.ts";
import { ANSWER_TTL_MS, answerScope } from "../../../ports/stored-answer.ts";
import type { MemoryDatabase } from "../memory-database.ts";
import { keyOf } from "../table.ts";

/** Store the answer for which a client waits. If the envelope is delivered again, its first answer is not overwritten. */
export function writeAnswer(db: MemoryDatabase, commit: StepCommit): void {
  if (commit.answer === undefined) return;
  const [scope, key] = [answerScope(commit), commit.answer.answerId];
  if (db.receipts.get(keyOf(scope, key)) !== undefined) return;
  db.receipts.put(keyOf(scope, key), {
    scope,
    key,
    fingerprint: "",
    result: JSON.stringify(commit.answer.answer),
    recordedAtMs: db.nowMs(),
    expiresAtMs: db.nowMs() + ANSWER_TTL_MS,
  });
}
