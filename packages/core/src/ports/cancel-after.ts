/**
 * The ref of the timer that cancels a saga after its `cancelAfterMs`. It belongs to the saga's run and to no state, and is
 * not something that the saga waits for.
 */
export const CANCEL_AFTER_TIMER = "sagascope.cancelAfter";

export function isCancelAfterTimer({ ref }: { readonly ref: string }): boolean {
  return ref === CANCEL_AFTER_TIMER;
}
