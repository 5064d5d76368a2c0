import { WORK_COUNTED, type WorkCounted } from "../../../ports/work-counts.ts";

/** The column name for a counter, such as `dead_lettered` for `deadLettered`. */
export function countColumn(what: WorkCounted): string {
  return what.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`);
}

/** Columns of all counts, in the order of {@link WORK_COUNTED}. */
export const COUNT_COLUMNS: readonly string[] = WORK_COUNTED.map(countColumn);
