import type { Chart } from "../../charts/chart.ts";
import { contextOf, progressOf } from "../../ledger/entries/saga-progress.ts";
import { changeOfKind, changeOfMessages, changeOfResult } from "../../sagas/changed-steps.ts";
import { changedChildrenOf } from "../../sagas/chart-children.ts";
import { findStep, type ModelStep, type SagaModel, sagaModelOf } from "../../sagas/saga-model.ts";
import { roundOf } from "../../sagas/saga-round.ts";
import { type Finding, finding } from "../findings.ts";
import type { ActionContext } from "./action-context.ts";
import {
  type ChangedCalls,
  endangeredEffects,
  hasEffect,
  isBehind,
  type Place,
  repeatedCalls,
} from "./migrated-effects.ts";

type Instance = ActionContext["instance"];

const REMEDY = "let the instance finish on its version, listed under 'previous'";
const REMEDY_IF_FORCED =
  "settle it at its provider yourself, because no dead letter will report it";

/**
 * Apply the comparisons of `project check` to a migration. Only the work that the instance has begun matters, because
 * the new chart decides the rest.
 *
 * @param states - the instance's states in the new chart
 */
export function migrationFindings(
  situation: ActionContext,
  from: Chart,
  to: Chart,
  states: readonly string[],
  calls: ChangedCalls,
): readonly Finding[] {
  const { instance, work, action } = situation;
  const remedy = action.kind === "migrate" && action.force ? REMEDY_IF_FORCED : REMEDY;
  const forcible = (problem: string): Finding =>
    finding("Step", "forcible", `${problem}: ${remedy}`);
  const children = changedChildrenOf(from, to);
  const [before, after] = [sagaModelOf(from), sagaModelOf(to)];
  if (before === undefined || after === undefined) {
    const running = new Set(work.calls.map(({ src }) => src));
    const ofChildren = [...children]
      .filter(([name]) => running.has(name))
      .map(([name, runs]) => refusal(`'${name}' is running, and the new version runs ${runs}`));
    return [...ofChildren, ...repeatedCalls(calls).map(forcible)];
  }
  const ofSteps = before.steps
    .filter((step) => hasBegun(step, instance))
    .flatMap((step) => {
      const changed = findStep(after, step.name);
      return changed === undefined
        ? removalFindings(step, before, after)
        : changeFindings(step, changed, children.get(step.name), instance);
    });
  const own = { saga: before, states: instance.states };
  const next = { saga: after, states };
  const ofEffects = endangeredEffects(situation, { from: own, to: next, calls });
  const passed = after.steps.filter(
    (step) =>
      step.kind !== "sleep" &&
      step.betweenRoundsOf === undefined &&
      isBehind(next, step) &&
      isUntouched(step, { ...instance, states }),
  );
  const isSkippedEffect = (step: ModelStep): boolean => {
    const earlier = findStep(before, step.name);
    return earlier !== undefined && hasEffect(step) && !isBehind(own, earlier);
  };
  return [
    ...ofEffects.map(forcible),
    ...ofSteps,
    ...lostRounds(before, next, instance).map(forcible),
    ...passed
      .filter(isSkippedEffect)
      .map((step) => skippedEffectText(step))
      .map(forcible),
    ...passed.filter((step) => !isSkippedEffect(step)).map(passedStepWarning),
    ...droppedStepWarnings(own, after, instance),
  ];
}

function hasBegun(step: ModelStep, instance: Instance): boolean {
  const { result, call, isAtStep, failure } = progressOf(step, instance);
  return isAtStep || result !== undefined || (call ?? failure) !== undefined;
}

/** Describe each step with `rounds` that would lose the round of its key, or be left between two rounds. */
function lostRounds(before: SagaModel, next: Place, instance: Instance): readonly string[] {
  return [...before.calls.values()].flatMap((step) => {
    const changed = findStep(next.saga, step.name);
    if (step.rounds === undefined || changed === undefined || !hasEffect(step)) return [];
    const { round, left } = roundOf(contextOf(instance.snapshot), step.name);
    const { isAtStep, reusedKeys } = progressOf(step, instance);
    if (left !== undefined) {
      const isLeft = instance.phase === "running" && isBehind(next, changed);
      return isLeft ? skippedEffectText(changed, "has been refused") : [];
    }
    const repeatsKey = round > 1 && (isAtStep || reusedKeys.length > 0);
    return repeatsKey && changed.rounds === undefined
      ? `step '${step.name}' has the idempotency key of round ${round}, which the new version would send without that round's data`
      : [];
  });
}

/** @param runs - what the step runs now, if its child has changed */
function changeFindings(
  step: ModelStep,
  next: ModelStep,
  runs: string | undefined,
  instance: Instance,
): readonly Finding[] {
  const { result, isAtStep, isAtCompensation, hasPassedCompensation } = progressOf(step, instance);
  // The step would get other idempotency keys, so its work could be repeated, and could not be undone.
  const replaced = changeOfKind(step, next) ?? (runs && `runs ${runs}`);
  if (replaced !== undefined && (hasEffect(step) || (isAtStep && runs !== undefined)))
    return [refusal(`step '${step.name}' has begun, and in the new version it ${replaced}`)];
  const losesPending = isAtCompensation
    ? step.compensation?.canPend && !next.compensation?.canPend
    : isAtStep && step.canPend && !next.canPend;
  if (losesPending)
    return [
      refusal(`step '${step.name}' may be pending, and the new version would not wait for it`),
    ];
  const losesCompensation = step.compensation && !next.compensation && !hasPassedCompensation;
  const hasContinued = step.continueOn !== undefined && result === undefined && !isAtStep;
  const changes = [
    result !== undefined && (replaced ?? changeOfResult(step, next)),
    (isAtStep || isAtCompensation) && changeOfMessages(step, next),
    losesCompensation && "has no compensation",
    hasContinued && !next.continueOn && "has no 'continueOn', although it has no result",
  ];
  return changes.flatMap((change) =>
    change ? warning(`step '${step.name}' has begun, and in the new version it ${change}`) : [],
  );
}

/** A step that has gone while a child has come or gone was probably moved, and its work then has other keys. */
function removalFindings(step: ModelStep, before: SagaModel, after: SagaModel): readonly Finding[] {
  const isNewChild = ({ name, child }: ModelStep): boolean =>
    child !== undefined && findStep(before, name)?.child !== child;
  const lacks = `step '${step.name}' has begun, and the new version lacks it`;
  if (hasEffect(step) && (step.child !== undefined || after.steps.some(isNewChild)))
    return [refusal(`${lacks}, so its work could be repeated, or never undone`)];
  return step.compensation === undefined ? [] : [warning(`${lacks}, so it is not compensated`)];
}

/** Whether the instance has neither begun a step, nor found its `when` false. */
function isUntouched(step: ModelStep, instance: Instance): boolean {
  return !hasBegun(step, instance) && !progressOf(step, instance).isSkipped;
}

function skippedEffectText({ name, compensation }: ModelStep, outcome = "has not run"): string {
  const undoing = compensation ? ", although a failure would compensate it" : "";
  return `step '${name}' ${outcome}, and the instance would be past it, so it would never run${undoing}`;
}

function passedStepWarning({ name, compensation }: ModelStep): Finding {
  return warning(
    `the instance will be past step '${name}' without its result, which later steps ${compensation ? "and its compensation " : ""}may read`,
  );
}

function droppedStepWarnings(own: Place, after: SagaModel, instance: Instance): readonly Finding[] {
  if (instance.phase !== "running") return [];
  return own.saga.steps
    .filter((step) => hasEffect(step) && !isBehind(own, step) && isUntouched(step, instance))
    .filter(({ name }) => findStep(after, name) === undefined)
    .map(({ name }) => warning(`step '${name}' has not run, and the new version lacks it`));
}

function refusal(problem: string): Finding {
  return finding("Version", "refusal", `${problem}: ${REMEDY}`);
}

function warning(problem: string): Finding {
  return finding("Version", "warning", problem);
}
