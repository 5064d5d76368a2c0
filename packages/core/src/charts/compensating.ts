/**
 * The saga builder's name for the state that compensates completed steps. A chart is recognized as compensating by this
 * name.
 */
const COMPENSATING = "compensating";

/** Whether a path is the compensating state or one of its descendants. */
export function isCompensating(path: string): boolean {
  return path === COMPENSATING || path.startsWith(`${COMPENSATING}.`);
}
