import type { ErrorRecord } from "../../dead-letters/letter.ts";
import { hasCompensatedWait, type SagaModel } from "../../sagas/saga-model.ts";

/**
 * Set `isOfCompensatedWait` on a dead letter's last error if its event belongs to a wait with a compensation. Statuses are
 * computed without the charts of child sagas, so the dead letter itself must record that its event may be a payment.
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
