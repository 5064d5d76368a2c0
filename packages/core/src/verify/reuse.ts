import { deferredEventsOf } from "../instances/deferred-events.ts";
import type { StepResult } from "../instances/step-result.ts";
import type { Entry, Ledger } from "./ledger.ts";
import type { Model } from "./model.ts";
import type { OpenCall, World } from "./world.ts";

/**
 * Follow an instance that is used more than once. Effects that have reached a success state leave the ledger when the
 * instance enters a start state, so that the next order's charge is not a second charge. Until then they still count: a
 * paid order that is cancelled needs its refund.
 *
 * @param failed - the call whose failure caused the step, if any
 */
export function applyReuse(
  { declared }: Model,
  before: World,
  ledger: Ledger,
  step: StepResult | undefined,
  failed: OpenCall | undefined,
): Ledger {
  const { resting, starts, settings } = declared;
  const successes = resting.filter((path) => settings.successStates?.includes(path));
  if (step === undefined || successes.length === 0) return ledger;
  const enters = (paths: readonly string[]) => paths.some((path) => step.entered.includes(path));
  // An effect whose compensation has started is no longer meant to remain, even if that compensation fails.
  const unwanted = before.calls.flatMap(
    (call) => declared.undoes.get(declared.nameOf(call) ?? "") ?? [],
  );
  // If a declared call fails, the work is incomplete until it reaches a success state again.
  const hasFailed = failed?.kind === "invoke" && declared.nameOf(failed) !== undefined;
  const marked = ledger.map((one): Entry => {
    if (one.status !== "applied") return one;
    if (one.isConfirmed && enters(successes)) return { ...one, hasSucceeded: true };
    return hasFailed || unwanted.includes(one.name) ? { ...one, hasSucceeded: undefined } : one;
  });
  // A deferred event, such as the second click of a double click, belongs to the use during which it arrived.
  const usesDeferred =
    deferredEventsOf(step.snapshot).length <
    deferredEventsOf(before.instance?.snapshot ?? null).length;
  return enters(starts) && !usesDeferred ? marked.filter((one) => !one.hasSucceeded) : marked;
}
