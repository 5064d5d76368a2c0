import type { ErrorRecord } from "../../dead-letters/letter.ts";
import { hasCompensatedWait, type SagaModel } from "../../sagas/saga-model.ts";

/**
 * The errors of an event's dead letter, marked if a wait would compensate the event. A status is computed without the
 * charts of child sagas, so the dead letter itself must say that it may stand for money.
 */
export function markPayment(
  errors: readonly ErrorRecord[],
  saga: SagaModel | undefined,
  event: string,
): readonly ErrorRecord[] {
  const last = errors.at(-1);
  return last && saga && hasCompensatedWait(saga, event)
    ? [...errors.slice(0, -1), { ...last, isOfCompensatedWait: true }]
    : errors;
}
