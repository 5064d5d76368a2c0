import { START_EVENT } from "../envelope/event-names.ts";
import type { JsonObject } from "../kernel/json.ts";
import { compensationStates } from "./compensation-chart.ts";
import { choice, choiceState } from "./conditions.ts";
import { continuation } from "./continue-on.ts";
import { pendingMarksOf } from "./pending-options.ts";
import { followsPivot } from "./pivot.ts";
import { endStateOf } from "./published-results.ts";
import { requestState } from "./request-chart.ts";
import { nextRoundStates, roundEnd } from "./rounds.ts";
import type { SagaDeclaration } from "./saga-declaration.ts";
import { attemptField, nextRoundState } from "./saga-names.ts";
import { compensationsOf, isBetweenRounds, roundFactsOf, type SagaStage } from "./saga-stage.ts";
import { retryingState, retryPrefix, type SagaStep, type Targets } from "./saga-step.ts";
import { sleepState } from "./sleep-stage.ts";
import { announce } from "./step-events.ts";
import { hasOneCall, type StepFacts, stepMeta } from "./step-facts.ts";
import { waitState } from "./wait-stage.ts";

/** Build a saga's chart as plain JSON. Returns a new object on each call. */
export function buildSagaChart(saga: SagaDeclaration): JsonObject {
  const compensable = compensationsOf(saga.stages).reverse();
  const awaited = saga.stages.flatMap((stage) =>
    stage.kind === "wait" ? [stage.events, stage.rejectEvent ?? []].flat() : [],
  );
  const { startEvent = START_EVENT, inputSchema, undoWithinMs } = saga;
  const meta = {
    ...(awaited.length > 0 && { defer: [...new Set(awaited)] }),
    ...(inputSchema && { schemas: { [startEvent]: structuredClone(inputSchema) } }),
    ...(undoWithinMs !== undefined && { undoWithinMs }),
  };
  return {
    id: saga.name,
    ...(saga.version === undefined ? {} : { version: saga.version }),
    initial: saga.startEvent === undefined ? "steps" : "idle",
    context: initialContext(saga),
    ...(Object.keys(meta).length === 0 ? {} : { meta }),
    states: {
      ...idleState(saga),
      steps: { initial: entryOf(saga, stageFrom(saga, 0)?.name ?? ""), states: stepStates(saga) },
      ...(compensable.length === 0
        ? {}
        : {
            compensating: {
              initial: compensable[0]?.name ?? "",
              states: compensationStates(saga, compensable),
            },
          }),
      completed: { type: "final", tags: ["publish"], ...endStateOf(saga.publishResults, true) },
      failed: {
        type: "final",
        tags: ["publish"],
        ...endStateOf(saga.publishResults),
        ...(saga.onFailure.length === 0 ? {} : { entry: [...saga.onFailure] }),
      },
      compensationFailed: {
        type: "final",
        tags: ["dead-letter", "publish"],
        ...endStateOf(saga.publishResults),
      },
    },
  };
}

function stepsOf(stages: readonly SagaStage[]): SagaStep[] {
  return stages.flatMap(({ steps }) => steps);
}

function initialContext({ stages }: SagaDeclaration): JsonObject {
  const counters = stepsOf(stages.filter((stage) => !followsPivot(stages, stage)))
    .filter((step) => step.retry !== undefined && !hasOneCall(factsOf(step, true)))
    .map((step) => [attemptField(step), 0]);
  return {
    results: {},
    compensated: [],
    error: null,
    input: null,
    ...Object.fromEntries(counters),
  };
}

function idleState({ startEvent }: SagaDeclaration): JsonObject {
  if (startEvent === undefined) return {};
  return { idle: { on: { [startEvent]: { target: "steps", actions: ["sagaStart"] } } } };
}

/** A step's state names and transition targets. */
interface StepPlace extends Targets {
  readonly state: string;
  readonly retryState: string;
  /** The target prefix of the parent of `state` and `retryState`, ending in a dot. */
  readonly within: string;
  /** The action that records a failure. */
  readonly failAction: "sagaFail" | "sagaFailBranch";
}

function stepStates(saga: SagaDeclaration): JsonObject {
  const states = saga.stages.map((stage, at) => {
    const { name } = stage;
    const own = {
      ...stageStates(saga, stage, at),
      ...(roundFactsOf(stage).rounds && nextRoundStates(name)),
    };
    if (!saga.conditions.has(name)) return own;
    const decide = choice(saga, name, `#${saga.name}.steps.${name}`, nextTarget(saga, at));
    return { [choiceState(name)]: decide, ...own };
  });
  return Object.assign({}, ...states);
}

/** A stage's first state. */
function entryOf({ conditions }: SagaDeclaration, stage: string): string {
  return conditions.has(stage) ? choiceState(stage) : stage;
}

/** The stage at or after this index that the saga enters first. */
function stageFrom({ stages }: SagaDeclaration, at: number): SagaStage | undefined {
  return stages.slice(at).find((stage) => !isBetweenRounds(stage));
}

function nextTarget(saga: SagaDeclaration, at: number): string {
  const next = stageFrom(saga, at + 1);
  return `#${saga.name}.${next === undefined ? "completed" : `steps.${entryOf(saga, next.name)}`}`;
}

/** The next state on the way to a step's next round, among the stages from this index on. */
function roundTarget(saga: SagaDeclaration, step: string, at = 0): string {
  const next = saga.stages.slice(at).find((one) => roundFactsOf(one).betweenRoundsOf === step);
  return `#${saga.name}.steps.${next?.name ?? nextRoundState(step)}`;
}

function stageStates(saga: SagaDeclaration, stage: SagaStage, at: number): JsonObject {
  const within = `#${saga.name}.steps.`;
  const { rounds, betweenRoundsOf } = roundFactsOf(stage);
  const succeeded = betweenRoundsOf
    ? roundTarget(saga, betweenRoundsOf, at + 1)
    : nextTarget(saga, at);
  const again = rounds === undefined ? undefined : roundTarget(saga, stage.name);
  const undoesItself =
    stage.kind === "parallel" || compensationsOf([stage])[0]?.compensateOnFailure;
  const failed = followsPivot(saga.stages, stage)
    ? undefined
    : giveUpTarget(saga, undoesItself ? at + 1 : at);
  if (stage.kind === "wait")
    return { [stage.name]: waitState(saga, stage, { succeeded, failed, again }) };
  if (stage.kind === "sleep")
    return { [stage.name]: sleepState(saga, stage, { succeeded, failed }) };
  if (stage.kind === "request")
    return { [stage.name]: requestState(saga, stage, { succeeded, failed }) };
  if (stage.kind === "parallel")
    return { [stage.name]: parallelState(saga, stage, { succeeded, failed }) };
  const [step] = stage.steps;
  const names = { state: step.name, retryState: retryingState(step), within };
  return callStates(saga, step, { ...names, succeeded, failed, again, failAction: "sagaFail" });
}

/**
 * Build the state of a parallel stage. A failed step does not abort its siblings, because an aborted call might still
 * take effect and then could not be compensated.
 */
function parallelState(
  saga: SagaDeclaration,
  { name, steps }: SagaStage,
  { succeeded, failed }: Targets,
): JsonObject {
  const regions = steps.map((step) => {
    const within = `#${saga.name}.steps.${name}.${step.name}.`;
    const calling = callStates(saga, step, {
      state: "running",
      retryState: "retrying",
      within,
      failAction: "sagaFailBranch",
      succeeded: `${within}succeeded`,
      failed: failed && `${within}failed`,
    });
    const states = {
      ...calling,
      succeeded: { type: "final" },
      ...(failed && { failed: { type: "final" } }),
    };
    if (!saga.conditions.has(step.name)) return [step.name, { initial: "running", states }];
    const deciding = choice(saga, step.name, `${within}running`, `${within}skipped`);
    const all = { deciding, ...states, skipped: { type: "final" } };
    return [step.name, { initial: "deciding", states: all }];
  });
  const params = { steps: steps.map((step) => step.name) };
  const group = { type: "parallel", states: Object.fromEntries(regions) };
  if (failed === undefined)
    return { ...group, meta: { sagaGroup: params }, onDone: { target: succeeded } };
  return {
    ...group,
    onDone: [
      {
        guard: { type: "sagaAnyFailed", params },
        target: failed,
        actions: [{ type: "sagaFailJoin", params }],
      },
      { target: succeeded },
    ],
  };
}

type FailingPlace = StepPlace & { readonly failed: string };

/** The facts that decide what a failed call leads to. */
function factsOf(step: SagaStep, canFail: boolean): StepFacts {
  const { pivot, pauseOn, continueOn, rounds, betweenRoundsOf } = step;
  const canPause = continueOn !== "any-error" && (!canFail || pivot || pauseOn);
  return { canPause: canPause ? true : undefined, continueOn, rounds, betweenRoundsOf };
}

/** A step that {@link hasOneCall} has no timeout or backoff in the chart. */
function callStates(saga: SagaDeclaration, step: SagaStep, place: StepPlace): JsonObject {
  const { failed } = place;
  const ofFailure = factsOf(step, failed !== undefined);
  if (failed === undefined || hasOneCall(ofFailure)) {
    const { retry, timeoutMs, ...once } = step;
    const facts = { ...ofFailure, timeoutMs, isRetried: retry && true } as const;
    return { [place.state]: { ...metaOf(step, facts), ...stepState(saga, once, place) } };
  }
  return {
    [place.state]: { ...metaOf(step), ...stepState(saga, step, place) },
    ...(step.retry && { [place.retryState]: retryState(step, { ...place, failed }) }),
  };
}

function metaOf(step: SagaStep, more?: StepFacts): JsonObject {
  const { readOnly, mayRemain, pivot, child, tolerate } = step;
  const meta = stepMeta(readOnly, { isPivot: pivot, mayRemain, child, tolerate, ...more });
  return Object.keys(meta).length === 0 ? {} : { meta };
}

function stepState(saga: SagaDeclaration, step: SagaStep, place: StepPlace): JsonObject {
  const { failed } = place;
  const failing = failed === undefined ? undefined : { ...place, failed };
  const { name, rounds, continueOn } = step;
  const onError = [
    ...(rounds && place.again ? [roundEnd(saga, { name, rounds }, "error", place.again)] : []),
    ...(continueOn ? [continuation(saga, name, continueOn, place.succeeded)] : []),
    ...(failing && continueOn !== "any-error" ? [failure(saga, step, failing, "error")] : []),
  ];
  return {
    invoke: {
      id: step.name,
      src: step.invoke,
      onDone: {
        target: place.succeeded,
        actions: [
          { type: "sagaRecord", params: { step: step.name } },
          ...(step.retry === undefined ? [] : [`${retryPrefix(step)}Reset`]),
          ...pendingMarksOf(saga.keys, step.name),
        ],
        ...announce(saga, step.name, "completed"),
      },
      ...(onError[0] && { onError: onError.length === 1 ? onError[0] : onError }),
    },
    ...(step.timeoutMs === undefined || failing === undefined
      ? {}
      : { after: { [String(step.timeoutMs)]: failure(saga, step, failing, "timeout") } }),
  };
}

function failure(
  saga: SagaDeclaration,
  step: SagaStep,
  place: FailingPlace,
  reason: string,
): JsonObject {
  const hasRetry = step.retry !== undefined;
  return {
    target: hasRetry ? place.within + place.retryState : place.failed,
    actions: [
      ...(hasRetry ? [`${retryPrefix(step)}Bump`] : []),
      { type: place.failAction, params: { step: step.name, reason } },
    ],
    ...announce(saga, step.name, "failed"),
  };
}

function retryState(step: SagaStep, { state, failed }: FailingPlace): JsonObject {
  const prefix = retryPrefix(step);
  return {
    after: {
      [`${prefix}Delay`]: [{ guard: `${prefix}CanRetry`, target: state }, { target: failed }],
    },
  };
}

/**
 * The transition target after the stage at index `at` fails: the compensation of the last compensable step before it,
 * or `failed` if there is none.
 */
function giveUpTarget(saga: SagaDeclaration, at: number): string {
  const latest = compensationsOf(saga.stages.slice(0, at)).at(-1);
  return `#${saga.name}.${latest === undefined ? "failed" : `compensating.${latest.name}`}`;
}
