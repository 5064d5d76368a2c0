// How far a step with `rounds` has come, for the diagnosis and the console. Browser-safe.

import { isJsonObject } from "../kernel/json.ts";
import { findStep, type ModelStep, type SagaModel } from "./saga-model.ts";
import { roundOf } from "./saga-round.ts";

/** A step's round. */
export interface RoundStanding {
  /** The round that is running, or that ran last. The first is 1. */
  readonly number: number;
  /** How many rounds the step declares. */
  readonly of: number;
  /** What starts the next round: a refusal for a call, and a timeout for a wait. */
  readonly endsOn: "refusal" | "timeout";
  /** Set if that round has ended, and the next one has not begun. */
  readonly isBetween?: true;
  /** With `isBetween`, the error with which the call was refused. */
  readonly refusal?: string;
  /** With `isBetween`, set if `between.timeoutMs` starts the next round, instead of failing the saga. */
  readonly continuesOnTimeout?: true;
}

/** The name that the author gave a step. A step that runs between rounds has the name of the step with the rounds. */
export function ownerNameOf(saga: Pick<SagaModel, "steps">, name: string): string {
  return saga.steps.find((step) => step.name === name)?.betweenRoundsOf ?? name;
}

/** The steps that run between the rounds of this one. */
export function stepsBetweenRounds(
  { steps }: Pick<SagaModel, "steps">,
  name: string,
): { readonly notify?: ModelStep; readonly wait?: Extract<ModelStep, { readonly kind: "wait" }> } {
  const own = steps.filter(({ betweenRoundsOf }) => betweenRoundsOf === name);
  return {
    notify: own.find(({ kind }) => kind === "call"),
    wait: own.find((step) => step.kind === "wait"),
  };
}

/**
 * The round of a step, or of the step between whose rounds it runs; undefined if that has no `rounds`.
 *
 * @param mask - masks the refusal
 */
export function roundStandingOf(
  saga: SagaModel,
  name: string,
  snapshot: unknown,
  mask: (error: string) => string,
): RoundStanding | undefined {
  const step = findStep(saga, ownerNameOf(saga, name));
  if (step?.rounds === undefined) return undefined;
  const context = isJsonObject(snapshot) && isJsonObject(snapshot.context) ? snapshot.context : {};
  const { round, left } = roundOf(context, step.name);
  const endsOn = step.kind === "wait" ? "timeout" : "refusal";
  if (left === undefined) return { number: round, of: step.rounds, endsOn };
  const failure = isJsonObject(context.failures) ? context.failures[step.name] : undefined;
  const refusal = isJsonObject(failure) && { refusal: mask(String(failure.message ?? "")) };
  const { continuesOnTimeout } = stepsBetweenRounds(saga, step.name).wait ?? {};
  const between = { ...refusal, ...(continuesOnTimeout && { continuesOnTimeout }) };
  return { number: round, of: step.rounds, endsOn, isBetween: true, ...between };
}

/** Whether a step has gone beyond its first round. Until then, it is shown like any other step. */
export function hasUsedRounds(round: RoundStanding | undefined): round is RoundStanding {
  return round !== undefined && (round.number > 1 || round.isBetween === true);
}

/** `round 2 of 3`. */
export function roundText({ number, of }: RoundStanding): string {
  return `round ${number} of ${of}`;
}

/** Whether the timer of a step starts its next round. */
export function timerStartsRound(round: RoundStanding | undefined): boolean {
  if (round === undefined || round.number >= round.of) return false;
  return round.isBetween ? round.continuesOnTimeout === true : round.endsOn === "timeout";
}

/** `round 3 of 3`, in or after the second. */
export function nextRoundText(round: RoundStanding): string {
  return roundText({ ...round, number: round.number + 1 });
}

/** `round 1 of 3 was refused`, or `round 1 of 3 timed out`. */
export function roundEndText(round: RoundStanding): string {
  return `${roundText(round)} ${round.endsOn === "refusal" ? "was refused" : "timed out"}`;
}
