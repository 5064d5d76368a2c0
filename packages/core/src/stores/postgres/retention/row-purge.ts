import type { Retained } from "../../../ports/retention.ts";

/**
 * Deletes a table's expired rows; $1 is the cutoff time. Each batch resumes where the previous one ended, so retained
 * rows and dead tuples are scanned once instead of once per batch.
 */
export interface RowPurge {
  readonly what: Retained;
  readonly table: string;
  /** The condition that a row `e` has expired. */
  readonly isExpired: string;
  /**
   * Deletes at most $2 rows, starting at position $3. Returns the `count` and the last `place`. A statement that
   * limits the rows it reads, and not those it deletes, also returns how many it `examined`, and what the others are `keptFor`.
   */
  readonly remove: string;
  /** Like `remove`, but deletes nothing. Without it, a preview counts all expired rows in one statement. */
  readonly count?: string;
  /** A position that precedes all rows. */
  readonly firstPlace: string;
}
