import type { JsonObject } from "../kernel/json.ts";
import { compensationStates } from "./compensation-chart.ts";
import { choice, choiceState } from "./conditions.ts";
import { requestState } from "./request-chart.ts";
import { announce, type SagaDeclaration } from "./saga-declaration.ts";
import { compensationsOf, type SagaStage } from "./saga-stage.ts";
import { attemptField, retryingState, retryPrefix, type SagaStep } from "./saga-step.ts";
import { sleepState } from "./sleep-stage.ts";

/** Build a saga's chart as plain JSON. Returns a new object on each call. */
export function buildSagaChart(saga: SagaDeclaration): JsonObject {
  const compensable = compensationsOf(saga.stages).reverse();
  const awaited = saga.stages.flatMap((stage) =>
    stage.kind === "wait" ? [stage.event, stage.rejectEvent ?? []].flat() : [],
  );
  return {
    id: saga.name,
    ...(saga.version === undefined ? {} : { version: saga.version }),
    initial: saga.startEvent === undefined ? "steps" : "idle",
    context: initialContext(saga),
    ...(awaited.length === 0 ? {} : { meta: { defer: [...new Set(awaited)] } }),
    states: {
      ...idleState(saga),
      steps: { initial: entryOf(saga, saga.stages[0]?.name ?? ""), states: stepStates(saga) },
      ...(compensable.length === 0
        ? {}
        : {
            compensating: {
              initial: compensable[0]?.name ?? "",
              states: compensationStates(saga, compensable),
            },
          }),
      completed: { type: "final", tags: ["publish"] },
      failed: {
        type: "final",
        tags: ["publish"],
        ...(saga.onFailure.length === 0 ? {} : { entry: [...saga.onFailure] }),
      },
      compensationFailed: { type: "final", tags: ["dead-letter", "publish"] },
    },
  };
}

function stepsOf(stages: readonly SagaStage[]): SagaStep[] {
  return stages.flatMap(({ steps }) => steps);
}

function initialContext({ stages }: SagaDeclaration): JsonObject {
  const counters = stepsOf(stages)
    .filter(({ retry }) => retry !== undefined)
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
interface StepPlace {
  readonly state: string;
  readonly retryState: string;
  /** The target prefix of the parent of `state` and `retryState`, ending in a dot. */
  readonly within: string;
  readonly succeeded: string;
  readonly failed: string;
  /** The action that records a failure. */
  readonly failAction: "sagaFail" | "sagaFailBranch";
}

function stepStates(saga: SagaDeclaration): JsonObject {
  const states = saga.stages.map((stage, at) => {
    const { name } = stage;
    const own = stageStates(saga, stage, at);
    if (!saga.conditions.has(name)) return own;
    const decide = choice(saga.name, name, `#${saga.name}.steps.${name}`, nextTarget(saga, at));
    return { [choiceState(name)]: decide, ...own };
  });
  return Object.assign({}, ...states);
}

/** A stage's first state. */
function entryOf({ conditions }: SagaDeclaration, stage: string): string {
  return conditions.has(stage) ? choiceState(stage) : stage;
}

function nextTarget(saga: SagaDeclaration, at: number): string {
  const next = saga.stages[at + 1];
  return `#${saga.name}.${next === undefined ? "completed" : `steps.${entryOf(saga, next.name)}`}`;
}

function stageStates(saga: SagaDeclaration, stage: SagaStage, at: number): JsonObject {
  const within = `#${saga.name}.steps.`;
  const succeeded = nextTarget(saga, at);
  const undoesItself =
    stage.kind === "parallel" || compensationsOf([stage])[0]?.compensateOnFailure;
  const failed = giveUpTarget(saga, undoesItself ? at + 1 : at);
  if (stage.kind === "wait") return { [stage.name]: waitState(saga, stage, { succeeded, failed }) };
  if (stage.kind === "sleep")
    return { [stage.name]: sleepState(saga.name, stage, { succeeded, failed }) };
  if (stage.kind === "request")
    return { [stage.name]: requestState(saga.name, stage, { succeeded, failed }) };
  if (stage.kind === "parallel")
    return { [stage.name]: parallelState(saga, stage, { succeeded, failed }) };
  const [step] = stage.steps;
  const names = { state: step.name, retryState: retryingState(step), within };
  return callStates(saga, step, { ...names, succeeded, failed, failAction: "sagaFail" });
}

type Targets = Pick<StepPlace, "succeeded" | "failed">;

function waitState(
  saga: SagaDeclaration,
  stage: Extract<SagaStage, { kind: "wait" }>,
  { succeeded, failed }: Targets,
): JsonObject {
  const { name: step, event, rejectEvent, timeoutMs } = stage;
  const fail = (reason: string) => ({
    target: failed,
    actions: [{ type: "sagaFail", params: { step, reason } }],
    meta: announce(saga, stage, "failed"),
  });
  const received = {
    target: succeeded,
    actions: [{ type: "sagaReceive", params: { step } }],
    meta: announce(saga, stage, "completed"),
  };
  return {
    on: {
      [event]: received,
      ...(rejectEvent === undefined ? {} : { [rejectEvent]: fail("rejected") }),
    },
    ...(timeoutMs === undefined ? {} : { after: { [String(timeoutMs)]: fail("timeout") } }),
  };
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
      failed: `${within}failed`,
    });
    const states = { ...calling, succeeded: { type: "final" }, failed: { type: "final" } };
    if (!saga.conditions.has(step.name)) return [step.name, { initial: "running", states }];
    const deciding = choice(saga.name, step.name, `${within}running`, `${within}skipped`);
    const all = { deciding, ...states, skipped: { type: "final" } };
    return [step.name, { initial: "deciding", states: all }];
  });
  const params = { steps: steps.map((step) => step.name) };
  return {
    type: "parallel",
    states: Object.fromEntries(regions),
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

function callStates(saga: SagaDeclaration, step: SagaStep, place: StepPlace): JsonObject {
  return {
    [place.state]: stepState(saga, step, place),
    ...(step.retry === undefined ? {} : { [place.retryState]: retryState(step, place) }),
  };
}

function stepState(saga: SagaDeclaration, step: SagaStep, place: StepPlace): JsonObject {
  return {
    ...(step.readOnly ? { meta: { readOnly: true } } : {}),
    invoke: {
      id: step.name,
      src: step.invoke,
      onDone: {
        target: place.succeeded,
        actions: [
          { type: "sagaRecord", params: { step: step.name } },
          ...(step.retry === undefined ? [] : [`${retryPrefix(step)}Reset`]),
        ],
        meta: announce(saga, step, "completed"),
      },
      onError: failure(saga, step, place, "error"),
    },
    ...(step.timeoutMs === undefined
      ? {}
      : { after: { [String(step.timeoutMs)]: failure(saga, step, place, "timeout") } }),
  };
}

function failure(
  saga: SagaDeclaration,
  step: SagaStep,
  place: StepPlace,
  reason: string,
): JsonObject {
  const hasRetry = step.retry !== undefined;
  return {
    target: hasRetry ? place.within + place.retryState : place.failed,
    actions: [
      ...(hasRetry ? [`${retryPrefix(step)}Bump`] : []),
      { type: place.failAction, params: { step: step.name, reason } },
    ],
    meta: announce(saga, step, "failed"),
  };
}

function retryState(step: SagaStep, { state, failed }: StepPlace): JsonObject {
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
