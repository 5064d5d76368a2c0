import type { JsonObject } from "../kernel/json.ts";
import { pastSkipped } from "./conditions.ts";
import { pastContinued } from "./continue-on.ts";
import { compensatesItems } from "./for-each.ts";
import { pendingMarksOf } from "./pending-options.ts";
import { undoRequestState } from "./request-chart.ts";
import type { SagaDeclaration } from "./saga-declaration.ts";
import type { Compensable } from "./saga-stage.ts";
import { announce } from "./step-events.ts";

/** Build the children of a saga's `compensating` state, one for each compensation. */
export function compensationStates(
  saga: SagaDeclaration,
  latestFirst: readonly Compensable[],
): JsonObject {
  const states = latestFirst.map((step, at) => {
    const next = latestFirst[at + 1];
    return [step.name, compensationState(saga, step, next)];
  });
  return Object.fromEntries(states);
}

function compensationState(
  saga: SagaDeclaration,
  step: Compensable,
  next: Compensable | undefined,
): JsonObject {
  const target = `#${saga.name}.${next === undefined ? "failed" : `compensating.${next.name}`}`;
  const mayHaveFailed = saga.stages.some(
    ({ kind, steps }) => kind === "parallel" && steps.some((one) => one === step),
  );
  const guard = { type: "sagaAnyFailed", params: { steps: [step.name] } };
  const mayHaveTimedOut = saga.stages.some(
    (stage) => stage.kind === "wait" && stage.name === step.name && stage.continuesOnTimeout,
  );
  const mayHaveContinued = saga.stages.some(({ steps }) =>
    steps.some((one) => one === step && one.continueOn !== undefined),
  );
  const passes = [
    ...(mayHaveTimedOut
      ? [{ guard: { type: "sagaHasTimedOut", params: { step: step.name } }, target }]
      : []),
    ...(saga.conditions.has(step.name) ? [pastSkipped(step.name, target)] : []),
    ...(mayHaveContinued ? [pastContinued(step.name, target)] : []),
    ...(mayHaveFailed && !step.compensateOnFailure ? [{ guard, target }] : []),
  ];
  const failed = `#${saga.name}.compensationFailed`;
  const meta = step.compensateOnFailure ? { compensateOnFailure: true } : undefined;
  if (step.request !== undefined) {
    const state = undoRequestState(saga, step.name, step.request, passes, {
      succeeded: target,
      failed,
    });
    return { ...state, meta: { ...(state.meta as JsonObject), ...meta } };
  }
  const [pass, ...more] = passes;
  const compensated = {
    target,
    actions: [
      { type: "sagaCompensated", params: { step: step.name } },
      ...pendingMarksOf(saga.keys, `compensate_${step.name}`),
    ],
    ...announce(saga, step.name, "compensated"),
  };
  return {
    ...(pass === undefined ? {} : { always: more.length === 0 ? pass : passes }),
    ...(meta === undefined ? {} : { meta }),
    invoke: {
      id: `compensate_${step.name}`,
      src: step.compensate,
      onDone: compensatesItems(step)
        ? [{ guard: "sagaHasUnconfirmedItems", target }, compensated]
        : compensated,
      onError: {
        target: failed,
        actions: [{ type: "sagaFail", params: { step: step.name, reason: "compensation" } }],
      },
    },
  };
}
