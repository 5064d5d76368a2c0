import { type Conditions, choiceState } from "./conditions.ts";
import { InvalidSagaError } from "./errors.ts";
import {
  type Compensation,
  type CompensationOptions,
  checkEventName,
  checkIdentifier,
  checkTimeout,
  declareCompensation,
  retryingState,
  type SagaStep,
} from "./saga-step.ts";
import type { SleepStage } from "./sleep-stage.ts";

/** What a saga waits for. */
export interface SagaWaitOptions<Event extends string = string, Rejection extends string = string> {
  /** Completes the step; its data becomes the step's result. If it arrives early, it is kept until the saga gets here. */
  readonly event: Event;
  /** Fails the step, so that the steps before it are compensated. */
  readonly rejectEvent?: Rejection;
  /** The step fails after this. Default: it waits forever. */
  readonly timeoutMs?: number;
}

/** One stage in the sequence of a saga. */
export type SagaStage =
  | SleepStage
  | { readonly kind: "step"; readonly name: string; readonly steps: readonly [SagaStep] }
  | { readonly kind: "parallel"; readonly name: string; readonly steps: readonly SagaStep[] }
  | ({
      readonly kind: "wait";
      readonly name: string;
      readonly steps: readonly [];
      readonly compensation: Compensation;
    } & SagaWaitOptions);

/** @throws {InvalidSagaError} if an option is refused */
export function waitStage(
  name: string,
  { event, rejectEvent, timeoutMs, ...options }: SagaWaitOptions & CompensationOptions,
): SagaStage {
  checkEventName("event", event);
  if (rejectEvent !== undefined) checkEventName("rejectEvent", rejectEvent);
  if (event === rejectEvent)
    throw new InvalidSagaError(`step '${name}' has '${event}' as both event and rejectEvent`);
  checkTimeout(timeoutMs);
  const compensation = declareCompensation(name, { ...options, compensateOnFailure: false });
  return { kind: "wait", name, steps: [], event, rejectEvent, timeoutMs, compensation };
}

/** A step or wait that can be compensated. */
export type Compensable = Compensation & { readonly compensate: string };

/** The compensations of these stages, in the order of their steps. */
export function compensationsOf(stages: readonly SagaStage[]): Compensable[] {
  return stages
    .flatMap((stage): readonly Compensation[] =>
      stage.kind === "wait" ? [stage.compensation] : stage.steps,
    )
    .filter((step): step is Compensable => step.compensate !== undefined);
}

/** @throws {InvalidSagaError} if a stage would share a state name or a result name with one before it */
export function checkStageNames(
  stage: SagaStage,
  before: readonly SagaStage[],
  conditions: Conditions,
): void {
  checkIdentifier("step", stage.name);
  const allNamesOf = (one: SagaStage) => [
    ...namesOf(one),
    ...(conditions.has(one.name) ? [choiceState(one.name)] : []),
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
