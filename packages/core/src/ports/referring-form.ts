/**
 * The state value of a snapshot or call that is not stored whole. No chart has such a state, so a release that cannot read
 * the stored form fails with this text and changes nothing.
 */
export const UNREADABLE_STATE = "(upgrade Sagascope to read this snapshot)";

/** Why a worker leaves the work of a saga alone, if its store returns a value for which {@link isReferring} holds. */
export const RESULT_IS_MISSING =
  "the saga refers to a result that is missing from sagascope.effect: restore the saga's rows from a backup";

/** Whether a parsed snapshot or call still has references in place of its results. */
export function isReferring(stored: unknown): boolean {
  const { value, referring } = (stored ?? {}) as Readonly<Record<string, unknown>>;
  return referring !== undefined && value === UNREADABLE_STATE;
}
