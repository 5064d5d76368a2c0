// Declares half of a scenario's sagas with `defineSaga`, without changing what its seed has drawn.
import {
  asDefined,
  DEFINED_STEP,
  type Saga,
  type Scenario,
  type Stage,
  type Step,
} from "./scenario.ts";

/**
 * Declare half of the sagas that have orders with `defineSaga`. By default, the next seed takes the other half: the turn
 * shifts after every four, because the sagas with read-only steps are four apart.
 */
export function withDefinedSagas(
  scenario: Scenario,
  isChosen = (_saga: Saga, at: number): boolean =>
    (scenario.seed + at + Math.floor(at / 4)) % 2 === 0,
): Scenario {
  const roots = [...new Set(scenario.orders.map(({ saga }) => saga))].filter(
    ({ isXState }) => !isXState,
  );
  const chosen = scenario.sagas.filter((saga) => roots.includes(saga)).filter(isChosen);
  const defined = new Map(chosen.map((saga) => [saga, define(saga)]));
  return {
    ...scenario,
    sagas: scenario.sagas.map((saga) => defined.get(saga) ?? saga),
    orders: scenario.orders.map((order) => ({
      ...order,
      saga: defined.get(order.saga) ?? order.saga,
    })),
  };
}

function define(saga: Saga): Saga {
  return asDefined({ ...saga, stages: saga.stages.map(withDefinedCalls) });
}

/** Give a stage's calls the policy that `defineSaga` gives them, which the oracle must know. */
export function withDefinedCalls(stage: Stage): Stage {
  if (stage.kind === "request" || stage.kind === "sleep" || stage.kind === "wait") return stage;
  const steps = stage.steps.map(
    (step): Step =>
      step.child || step.tolerate
        ? step
        : { ...step, pauseOn: step.pauseOn ?? DEFINED_STEP.pauseOn, keyPerAttempt: false },
  );
  return { ...stage, steps: steps as never };
}
