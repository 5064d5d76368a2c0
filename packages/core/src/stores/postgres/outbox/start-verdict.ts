// SQL that decides whether a client's start is stored. It locks the subject until the transaction ends, and only then looks
// for an instance or a pending start. Each function takes SQL expressions of the type `text[]`.

/**
 * A start is stored only if its subject is `new`. On a pool, the verdict is `undecided` if another transaction has
 * locked the subject. In a transaction, it is `undecided` if the isolation level hides what others have committed since
 * the transaction began.
 */
export type StartVerdict = "new" | "known" | "undecided";

export const SEES_COMMITS = "current_setting('transaction_isolation') LIKE 'read %'";

/** Whether the only subject has an instance or a pending start. */
export function isKnownSql(machineIds: string, subjects: string): string {
  return `(sagascope.known_subjects(${machineIds}, ${subjects}))[1]`;
}

/** A query for an array with each subject's {@link StartVerdict}. It does not wait, so a locked subject delays no other. */
export function verdictsOnPool(machineIds: string, subjects: string): string {
  return `SELECT ARRAY(
      SELECT CASE WHEN is_known THEN 'known' WHEN is_locked THEN 'new' ELSE 'undecided' END
      FROM unnest(locks, sagascope.known_subjects(${machineIds}, ${subjects})) AS s (is_locked, is_known))
    FROM sagascope.try_lock_starts(${machineIds}, ${subjects}) locks`;
}

/**
 * Like {@link verdictsOnPool}, but for one subject, and it waits for the lock. A known subject is not locked, because
 * that would block other starts.
 */
export function verdictInTransaction(machineIds: string, subjects: string): string {
  const isKnown = isKnownSql(machineIds, subjects);
  return `SELECT ARRAY[CASE
    WHEN NOT ${SEES_COMMITS} THEN 'undecided'
    WHEN ${isKnown} THEN 'known'
    WHEN sagascope.lock_starts(${machineIds}, ${subjects}) THEN CASE WHEN ${isKnown} THEN 'known' ELSE 'new' END END]`;
}
