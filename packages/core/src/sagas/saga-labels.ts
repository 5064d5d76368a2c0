// Display text for the names that the builder generates. Browser-safe.

import type { Chart } from "../charts/chart.ts";
import { callLabel, undoLabel, workLabel } from "./call-labels.ts";
import { commandField } from "./chart-requests.ts";
import { ownerNameOf } from "./round-standing.ts";
import { guardWords } from "./saga-graph.ts";
import { type SagaModel, sagaModelOf } from "./saga-model.ts";
import { nextRoundState, SAGA_STATES } from "./saga-names.ts";
import { maySurviveFailure } from "./step-facts.ts";

/** Translates a chart's names into those that its author wrote. Any other name is returned unchanged. */
export interface Labels {
  readonly state: (path: string) => string;
  /** For a call's id or service. */
  readonly call: (name: string) => string;
  /** For an event or a timer's label. */
  readonly event: (event: string) => string;
  readonly guard: (guard: string) => string;
  /** Whether a context field is bookkeeping: a step's attempts, rounds or survived failure, or the compensations that were run or skipped. */
  readonly isGeneratedField: (path: string) => boolean;
}

/** Ends the label of a paused request. */
export const PAUSED_SUFFIX = " (paused)";

/** The fields of `rounds` and `continueOn`, except the event that began a round, which is business data. */
const SURVIVAL_FIELD = /^(rounds(?!\.[^.]+\.received)|continued|failures)([.[]|$)/;

const same = (name: string): string => name;
const UNCHANGED: Labels = {
  state: same,
  call: same,
  event: same,
  guard: same,
  isGeneratedField: () => false,
};

export function labelsOf(chart: Chart | undefined): Labels {
  const model = chart && sagaModelOf(chart);
  if (model === undefined) return UNCHANGED;
  const state = (path: string): string => stateLabel(model, path);
  return {
    state,
    call: (name) => notificationLabel(model, name) ?? callLabel(name),
    event: (event) => eventLabel(model, event),
    guard: guardWords,
    isGeneratedField: (path) =>
      /^compensated(\[|$)/.test(path) ||
      (SURVIVAL_FIELD.test(path) && model.steps.some(maySurviveFailure)) ||
      model.steps.some(({ name }) => counterFieldsOf(name).includes(path)) ||
      model.steps.some(
        ({ name, betweenRoundsOf }) =>
          betweenRoundsOf && [`results.${name}`, `wakeAt.${name}`].includes(path),
      ),
  };
}

/** The context fields in which a saga may track a step's attempts. */
export function counterFieldsOf(step: string): readonly string[] {
  return [`attempt_${step}`, resendCounterOf(step, false), resendCounterOf(step, true)].flatMap(
    (counter) => ["", "_delay_ms", "_final", "_since"].map((suffix) => `${counter}${suffix}`),
  );
}

/** The context field that counts how often the command of a request, or of its compensation, was sent again. */
export function resendCounterOf(step: string, isCompensation: boolean): string {
  return `attempt_${commandField(step, isCompensation)}`;
}

/** Active states for a message, in quotes, and for a saga by the names of its steps. */
export function quotedStates(states: readonly string[], saga: SagaModel | undefined): string {
  const names = saga ? states.map((path) => stateLabel(saga, path)) : states;
  return `'${[...new Set(names)].join("', '")}'`;
}

function stateLabel({ steps, compensations }: SagaModel, path: string): string {
  if (path === SAGA_STATES.compensationFailed) return "compensation failed";
  if (path === SAGA_STATES.idle) return "not started";
  const isIn = (state: string): boolean => `${path}.`.startsWith(`${state}.`);
  const undone = compensations.find(({ state }) => isIn(state));
  if (undone) return `undo ${undone.step}`;
  for (const step of steps) {
    const { name, group, state, retryState, choiceState, rounds, betweenRoundsOf } = step;
    if (betweenRoundsOf && isIn(state))
      return `${betweenRoundsOf} (${step.kind === "wait" ? `waiting for ${step.events[0] ?? "the next round"}` : "notifying"})`;
    if (rounds && path === nextRoundState(state)) return `${name} (next round)`;
    if (path === retryState) return `retry ${name}`;
    if (path === choiceState) return `${name} (if its condition holds)`;
    if (path === `${state}.paused`) return `${name}${PAUSED_SUFFIX}`;
    if (isIn(state)) return name;
    if (group === undefined) continue;
    const stage = `${SAGA_STATES.steps}.${group}`;
    if (path === stage) return group;
    if (isIn(`${stage}.${name}`)) return `${name} ${path.split(".").at(-1)}`;
  }
  return path;
}

/** `charge notification` for the call of a `between.notify`; undefined for any other call. */
function notificationLabel({ calls }: SagaModel, name: string): string | undefined {
  const owner = calls.get(name)?.betweenRoundsOf;
  return owner && `${owner} notification`;
}

function eventLabel(model: SagaModel, event: string): string {
  const [, result, ref] = /^(done\.invoke|error\.platform)\.(.+)$/.exec(event) ?? [];
  if (ref !== undefined)
    return `${notificationLabel(model, ref) ?? undoLabel(ref)} ${result === "done.invoke" ? "done" : "failed"}`;
  for (const { name, kind } of model.steps) {
    if (event === `after.${name}RetryDelay`) return `backoff of ${name}`;
    if (event === `after.${name}Sleep`)
      return `${kind === "wait" ? "timeout" : "end"} of ${ownerNameOf(model, name)}`;
    if (event === `after.${commandField(name, false)}Timeout`) return `timeout of ${name}`;
    if (event === `after.${commandField(name, true)}Timeout`) return `timeout of undo ${name}`;
  }
  return workLabel(event);
}
