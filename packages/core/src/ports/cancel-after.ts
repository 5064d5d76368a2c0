/**
 * The ref of the timer that cancels a saga after its `cancelAfterMs`. It belongs to the saga's run and to no state, and is
 * not something that the saga waits for. It appears in SQL, where the filter for limited roles would read the prefix
 * `sagascope.` as a table's schema.
 */
export const CANCEL_AFTER_TIMER = "saga-cancel-after";

export function isCancelAfterTimer({ ref }: { readonly ref: string }): boolean {
  return ref === CANCEL_AFTER_TIMER;
}
