import { replyTypesOf } from "./chart-requests.ts";
import { type Conditions, choiceState } from "./conditions.ts";
import { InvalidSagaError } from "./errors.ts";
import { type Request, type RequestStage, requestsOfStage } from "./request-stage.ts";
import { betweenStepsOf, nextRoundState } from "./saga-names.ts";
import { type Compensation, checkIdentifier, retryingState, type SagaStep } from "./saga-step.ts";
import type { SleepStage } from "./sleep-stage.ts";
import type { WaitStage } from "./wait-stage.ts";

/** One stage in the sequence of a saga. */
export type SagaStage =
  | SleepStage
  | RequestStage
  | { readonly kind: "step"; readonly name: string; readonly steps: readonly [SagaStep] }
  | { readonly kind: "parallel"; readonly name: string; readonly steps: readonly SagaStep[] }
  | WaitStage;

/** A step, wait or request that can be compensated. For a request, `compensate` is the type of its command. */
export type Compensable = Compensation & {
  readonly compensate: string;
  readonly request?: Request;
};

/** The compensations of these stages, in the order of their steps. */
export function compensationsOf(stages: readonly SagaStage[]): Compensable[] {
  return stages
    .flatMap((stage): readonly Compensation[] =>
      "compensation" in stage ? [stage.compensation] : stage.steps,
    )
    .filter((step): step is Compensable => step.compensate !== undefined);
}

/** The rounds of a stage, and the step between whose rounds it runs. */
export function roundFactsOf(stage: SagaStage): Pick<SagaStep, "rounds" | "betweenRoundsOf"> {
  if (stage.kind === "wait") return stage;
  return stage.kind === "step" ? stage.steps[0] : {};
}

/** Whether `between` has declared a stage. It precedes its step, and only the end of a round leads to it. */
export function isBetweenRounds(stage: SagaStage): boolean {
  return roundFactsOf(stage).betweenRoundsOf !== undefined;
}

/** @throws {InvalidSagaError} if a stage would share a state name or a result name with one before it */
export function checkStageNames(
  stage: SagaStage,
  before: readonly SagaStage[],
  conditions: Conditions,
): void {
  checkIdentifier("step", stage.name);
  // Each round deletes the results under these names, even if `between` does not use them.
  const reservedBy = ({ name }: SagaStage): readonly string[] =>
    Object.values(betweenStepsOf(name)).filter(
      (step) => !before.some((one) => one.name === step && isBetweenRounds(one)),
    );
  const allNamesOf = (one: SagaStage) => [
    ...namesOf(one),
    ...(conditions.has(one.name) ? [choiceState(one.name)] : []),
    ...(roundFactsOf(one).rounds ? [nextRoundState(one.name), ...reservedBy(one)] : []),
  ];
  const taken = new Set(before.flatMap(allNamesOf));
  const names = allNamesOf(stage);
  const clash = names.find((name, at) => taken.has(name) || names.indexOf(name) < at);
  if (clash !== undefined) throw new InvalidSagaError(`duplicate step '${clash}'`);
}

function namesOf({ kind, name, steps }: SagaStage): readonly string[] {
  if (kind !== "step") return [name, ...steps.map((step) => step.name)];
  return [name, ...steps.filter(({ retry }) => retry !== undefined).map(retryingState)];
}

/**
 * @throws {InvalidSagaError} if a reply type is also the start event or a `waitFor` event, since replies are accepted
 *   only with their request's id
 */
export function checkReplyTypes(
  stages: readonly SagaStage[],
  startEvent: string | undefined,
): void {
  const others = [
    startEvent,
    ...stages.flatMap((one) => (one.kind === "wait" ? [...one.events, one.rejectEvent] : [])),
  ];
  const requests = stages.flatMap((one) => (one.kind === "request" ? requestsOfStage(one) : []));
  const shared = replyTypesOf(requests).find((type) => others.includes(type));
  if (shared === undefined) return;
  throw new InvalidSagaError(
    `'${shared}' is the reply to a request, so it cannot also start the saga or end a waitFor`,
  );
}
