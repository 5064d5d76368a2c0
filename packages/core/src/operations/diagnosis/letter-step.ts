import type { Chart } from "../../charts/chart.ts";
import type { PauseInDoubt } from "../../dead-letters/reasons.ts";
import { unconfirmedBecause } from "../../planner/saga/unknown-outcome-letter.ts";
import { groupRefOf } from "../../ports/item-groups.ts";
import {
  abandonedCallOf,
  missedEventOf,
  pausedRequestIdOf,
  requestOfLetter,
} from "../../ports/saga-work-keys.ts";
import { findStep, sagaModelOf } from "../../sagas/saga-model.ts";
import type { StepPlace } from "./place.ts";

/** Whether a work key is that of an unknown outcome, of a step without a compensation or of a machine's call. */
export function hasNoCompensation(chart: Chart | undefined, workKey: string): boolean {
  const ref = stepRefOfLetter(workKey);
  const saga = chart && sagaModelOf(chart);
  if (chart === undefined || ref === undefined) return false;
  if (saga === undefined) return true;
  const step = findStep(saga, groupRefOf(ref));
  // A migration may have replaced a request with another kind of step, whose compensation cannot undo it.
  const isReplaced = requestOfLetter({ workKey }) !== undefined && step?.kind !== "request";
  return isReplaced || step?.compensation === undefined;
}

/** Whether a saga's step is declared `readOnly`, so that no attempt of it can have taken effect. */
export function isReadOnlyStep(chart: Chart, name = ""): boolean {
  const saga = sagaModelOf(chart);
  return saga !== undefined && findStep(saga, name)?.isReadOnly === true;
}

/**
 * Whether a saga's step has `compensateOnFailure`. Undefined for an item of a `forEach` that has a compensation, because the
 * chart always sets the flag on such a step, whatever was declared.
 */
export function compensatesOnFailure(
  chart: Chart,
  { step = "", item }: StepPlace,
): boolean | undefined {
  const saga = sagaModelOf(chart);
  const isOnFailure = (saga && findStep(saga, step)?.compensation?.isOnFailure) === true;
  return isOnFailure && item !== undefined ? undefined : isOnFailure;
}

/** The machine of the child saga whose unknown outcome a dead letter reports, if any. */
export function childMachineOf(chart: Chart | undefined, workKey: string): string | undefined {
  const ref = stepRefOfLetter(workKey);
  const saga = chart && sagaModelOf(chart);
  return saga && ref !== undefined ? findStep(saga, groupRefOf(ref))?.child : undefined;
}

/** The step or item, such as `pay[2]`, whose unknown outcome a dead letter reports; undefined for any other dead letter. */
export function stepRefOfLetter(workKey: string): string | undefined {
  return (
    abandonedCallOf({ workKey }) ??
    requestOfLetter({ workKey }) ??
    missedEventOf({ workKey })
  )?.step;
}

/** Whether any attempt may have taken effect, from a stored error list that has not been validated. */
export function isInDoubt(stored: unknown, deaths = 0): boolean {
  const errors = Array.isArray(stored) ? stored.filter(Boolean) : [];
  return unconfirmedBecause({ errors, deaths }) !== undefined;
}

/** A `paused` dead letter, with the crash count and idempotency key of its call if it has one. */
export interface StoredPause {
  readonly workKey: string;
  readonly errors: unknown;
  readonly deaths: number;
  readonly key: string | null;
}

/** Undefined unless the paused step may have taken effect. */
export function doubtOf(pause: StoredPause): PauseInDoubt | undefined {
  const key = pause.key ?? pausedRequestIdOf(pause);
  if (key === undefined || !isInDoubt(pause.errors, pause.deaths)) return undefined;
  return { kind: pause.key === null ? "request" : "call", key };
}
