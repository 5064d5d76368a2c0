import type { Conditions } from "./conditions.ts";
import { InvalidSagaError } from "./errors.ts";
import { compensationsOf, type SagaStage } from "./saga-stage.ts";

/** The stage that is the saga's point of no return, if any. */
export function findPivot(stages: readonly SagaStage[]): SagaStage | undefined {
  return stages.find((stage) =>
    stage.kind === "request" ? stage.pivot : stage.steps.some(({ pivot }) => pivot),
  );
}

/** Whether a stage follows the pivot, so that nothing in it may lead to compensation. */
export function followsPivot(stages: readonly SagaStage[], stage: SagaStage): boolean {
  return findPivot(stages.slice(0, stages.indexOf(stage))) !== undefined;
}

/** @throws {InvalidSagaError} if a stage cannot be the pivot, follow it, or pause */
export function checkPivot(
  stage: SagaStage,
  before: readonly SagaStage[],
  conditions: Conditions,
): void {
  const earlier = findPivot(before);
  const problem = earlier
    ? problemAfterPivot(stage)
    : findPivot([stage]) && problemOfPivot(stage, conditions);
  if (problem !== undefined) {
    const place = earlier ? `follows the pivot '${earlier.name}'` : "is the pivot";
    throw new InvalidSagaError(`step '${stage.name}' ${place}, so it ${problem}`);
  }
  const rekeyed = stage.steps.find(
    (step) => step.keyPerAttempt && (earlier ?? step.pivot ?? step.pauseOn),
  );
  if (rekeyed === undefined) return;
  throw new InvalidSagaError(
    `step '${rekeyed.name}' can pause, and a replay repeats its idempotency key, so it cannot have keyPerAttempt`,
  );
}

function problemOfPivot(stage: SagaStage, conditions: Conditions): string | undefined {
  if (stage.kind === "parallel")
    return "cannot be a parallel group; move the pivot out of the group";
  if (conditions.has(stage.name)) return "cannot have a when";
  if (compensationsOf([stage]).length > 0) return "is never compensated; remove its compensate";
  const isReadOnly = stage.kind === "request" ? stage.readOnly : stage.steps[0]?.readOnly;
  return isReadOnly ? "cannot be readOnly" : undefined;
}

function problemAfterPivot(stage: SagaStage): string | undefined {
  if (findPivot([stage])) return "cannot be a second pivot";
  if (compensationsOf([stage]).length > 0) return "is never compensated; remove its compensate";
  if (stage.steps.some(({ tolerate }) => tolerate && tolerate.share !== 1))
    return "cannot fail; use tolerate: { share: 1 }, or omit tolerate to pause at each failed item";
  if (stage.kind !== "wait") return undefined;
  const failsOnTimeout = stage.timeout !== undefined && !stage.continuesOnTimeout;
  if (stage.betweenRoundsOf !== undefined && failsOnTimeout)
    return `cannot fail; remove between.timeoutMs from '${stage.betweenRoundsOf}', or add between.onTimeout: "continue"`;
  if (stage.rejectEvent !== undefined)
    return `cannot fail; list '${stage.rejectEvent}' under event instead of rejectEvent`;
  return failsOnTimeout ? 'cannot fail; add onTimeout: "continue"' : undefined;
}
