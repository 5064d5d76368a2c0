import type { StepCommit } from "../../../ports/step-commit.ts";
import { countWork, WORK_COUNTED } from "../../../ports/work-counts.ts";
import { COUNT_COLUMNS } from "../counts/count-columns.ts";
import { overRows } from "../over-rows.ts";
import type { Statement } from "../statement.ts";

/**
 * Appended, never updated: commits of all workers write here at once, and none may wait for another. `fold-counts.ts` adds them
 * up later.
 */
const insertCounts = overRows(
  "count work",
  {
    project: "text",
    machine_id: "text",
    ...Object.fromEntries(COUNT_COLUMNS.map((column) => [column, "int" as const])),
  },
  (rows) => `
  INSERT INTO sagascope.work_entry (project, machine_id, ${COUNT_COLUMNS.join(", ")})
  SELECT c.* FROM ${rows} c`,
);

/** One row a machine, whatever the number of commits. */
export function writeCounts(project: string, commits: readonly StepCommit[]): readonly Statement[] {
  const counts = countWork(commits);
  if (counts.size === 0) return [];
  const rows = [...counts].map(([machineId, counted]) => [
    project,
    machineId,
    ...WORK_COUNTED.map((what) => counted[what]),
  ]);
  return [insertCounts(rows)];
}
