import type { StepCommit } from "../../../ports/step-commit.ts";
import { countWork, WORK_COUNTED } from "../../../ports/work-counts.ts";
import { COUNT_COLUMNS } from "../counts/count-columns.ts";
import { overRows } from "../over-rows.ts";
import type { Statement } from "../statement.ts";

/**
 * Appends work counts instead of updating totals, so that concurrent commits never wait for each other's row locks.
 * `fold-counts.ts` aggregates the rows later.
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

/** The statement that records work counts: one row per machine, regardless of the number of commits. */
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
