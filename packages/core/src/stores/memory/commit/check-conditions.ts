import { CommitConflictError, SHARD_LEASE } from "../../../ports/errors.ts";
import { createCommitGroup } from "../../../ports/family-members.ts";
import type { StepCommit } from "../../../ports/step-commit.ts";
import { versionOf } from "../lanes/find-members.ts";
import type { MemoryDatabase } from "../memory-database.ts";
import { keyOf } from "../table.ts";
import { requireAll } from "./require-all.ts";

/** @throws {CommitConflictError} if a commit's conditions do not hold, or it depends on what an earlier one changes */
export function checkConditions(
  db: MemoryDatabase,
  project: string,
  commits: readonly StepCommit[],
): void {
  const all = commits.flatMap(({ conditions }) => conditions ?? []);
  if (all.length === 0) return;
  if (!commits.every(createCommitGroup())) throw new CommitConflictError("family member", 1, 0);
  requireAll(
    SHARD_LEASE,
    all.flatMap(({ fence }) => fence ?? []),
    ({ shard, token }) => String(db.shards.get(keyOf(project, shard))?.token) === token,
  );
  requireAll(
    "dead letter",
    all.flatMap(({ letter }) => letter ?? []),
    ({ id, occurrences, resolution }) => {
      const row = db.letters.rows().find((one) => one.id === id);
      return row?.occurrences === occurrences && row.resolution === resolution;
    },
  );
  requireAll(
    "family member",
    all.flatMap(({ members }) => members),
    (member) => versionOf(db, member) === member.version,
  );
}
