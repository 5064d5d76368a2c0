import { CommitConflictError } from "../../ports/errors.ts";

/** Raised by `sagascope.expect_rows` when a statement changed an unexpected number of rows. */
const UNEXPECTED_SQLSTATE = "SG409";
const UNIQUE_VIOLATION_SQLSTATE = "23505";

/**
 * Wrap a statement so that it fails, aborting its transaction, unless it changes the expected number of rows. The
 * server does the check because the following statements are already pipelined.
 *
 * @param what - the kind of row, for the message
 * @param changes - an INSERT, UPDATE or DELETE without RETURNING
 * @param parameter - number of the parameter that holds the expected count
 */
export function checked(what: string, changes: string, parameter: number): string {
  return `
  WITH changed AS (${changes}
  RETURNING 1)
  SELECT sagascope.expect_rows('${what}', $${parameter}::int, (SELECT count(*) FROM changed)::int)`;
}

interface DriverError {
  readonly code?: unknown;
  readonly detail?: unknown;
  readonly table?: unknown;
  readonly constraint?: unknown;
}

/** Translate a commit statement's error into a conflict; undefined if it is not one. */
export function conflictOf(error: unknown): CommitConflictError | undefined {
  if (typeof error !== "object" || error === null) return undefined;
  const { code, detail, table } = error as DriverError;
  if (code === UNIQUE_VIOLATION_SQLSTATE) return new CommitConflictError(String(table), 1, 0);
  if (code !== UNEXPECTED_SQLSTATE) return undefined;
  const [what = "row", expected, found] = String(detail).split(" of ");
  return new CommitConflictError(what, Number(expected), Number(found));
}
