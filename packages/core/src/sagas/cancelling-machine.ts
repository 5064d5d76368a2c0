import { assign } from "xstate";
import type { Chart, ChartState, ChartTransition } from "../charts/chart.ts";
import { type CompiledMachine, compileChart } from "../charts/compile-chart.ts";
import type { LogicArgs } from "../charts/logic.ts";
import { CANCEL_EVENT } from "../envelope/event-names.ts";
import { type ChartRequest, requestsOf } from "./chart-requests.ts";
import type { SagaModel } from "./saga-model.ts";
import { findStep } from "./saga-model.ts";
import { maySurviveFailure } from "./step-facts.ts";

const cancelling = new WeakMap<CompiledMachine, CompiledMachine>();
const undoing = new WeakMap<CompiledMachine, CompiledMachine>();

/**
 * The machine that steps a saga after its cancellation is requested. It has the same states, but every transition that
 * would start a step or an attempt goes to compensation instead. These transitions are kept out of the stored chart, so
 * that its structure hash is unchanged and sagas that are already running can be cancelled.
 *
 * @param wasCompleted - whether the saga is undone after its completion, so that `onFailure` does not run
 */
export function cancellingMachineOf(
  machine: CompiledMachine,
  saga: SagaModel,
  wasCompleted = false,
): CompiledMachine {
  const variants = wasCompleted ? undoing : cancelling;
  const known = variants.get(machine);
  if (known !== undefined) return known;
  const { chart, logic, internals } = machine;
  const variant = compileChart(
    cancellingChart(chart, saga, wasCompleted),
    {
      ...logic,
      actions: {
        ...logic.actions,
        sagaCancel: assign(({ event }: LogicArgs) => ({ cancellation: event.payload })),
        sagaFailCancelled: assign(recordCancellation),
      },
      guards: {
        ...logic.guards,
        sagaPivotHadNoEffect: ({ context }: LogicArgs) =>
          context.cancellation?.isPivotAbandoned === true || context.error?.reason === "rejected",
        sagaHasResult: ({ context }: LogicArgs, step) => Object.hasOwn(context.results, `${step}`),
      },
    },
    { redact: internals.redact },
  );
  variants.set(machine, variant);
  return variant;
}

function recordCancellation({ context }: LogicArgs): object {
  const { step, reason, wasCompleted } = context.cancellation;
  const message = `the saga was ${wasCompleted ? "undone" : "cancelled"}${reason === undefined ? "" : `: ${reason}`}`;
  return { error: { step, reason: "cancelled", type: "Cancelled", message } };
}

function cancellingChart(chart: Chart, saga: SagaModel, wasCompleted: boolean): Chart {
  const undo = (step: string) => [`#${chart.id}.compensating.${step}`];
  const undoLatest: readonly ChartTransition[] = [
    ...saga.compensations.map(({ step }) => ({
      guard: { type: "sagaHasResult", params: step },
      target: undo(step),
    })),
    { target: [`#${chart.id}.failed`] },
  ];
  const steps = [...saga.calls.values()];
  const requests = requestsOf(chart).filter(({ isCompensation }) => !isCompensation);
  /**
   * The transitions that start compensation after `step` succeeds. `undoLatest` alone would miss this step, because
   * guards run before the transition records the step's result.
   */
  const undoAfter = (step: string, succeeded: ChartTransition | undefined) => {
    const isCompensable = saga.compensations.some((one) => one.step === step);
    const targets = isCompensable ? [{ target: undo(step) }] : undoLatest;
    return targets.map((target) => ({ ...succeeded, ...target }));
  };

  /**
   * Keep waiting for the command's reply, as for a call's result. Otherwise the compensating command could overtake the
   * original one. The command is not sent again, and only an unanswered pivot stays paused.
   */
  const redirectRequest = (
    state: ChartState,
    path: string,
    { step, success = "", paused }: ChartRequest,
  ): ChartState => {
    const on = { ...state.on, [success]: undoAfter(step, state.on?.[success]?.[0]) };
    if (path !== paused) {
      const timeouts = Object.entries(state.after ?? {}).map(([delay, all]) => [
        delay,
        all.slice(-1),
      ]);
      return { ...state, on, after: Object.fromEntries(timeouts) };
    }
    const declared = findStep(saga, step);
    if (!declared?.isPivot)
      return {
        ...state,
        always: declared?.compensation?.isOnFailure ? [{ target: undo(step) }] : undoLatest,
      };
    const target = undoLatest[0]?.target;
    return { ...state, on, always: [{ guard: { type: "sagaPivotHadNoEffect" }, target }] };
  };

  const redirect = (state: ChartState, path: string): ChartState => {
    if (path === "failed" || path === "compensating") {
      const own = wasCompleted ? [] : (state.entry ?? []);
      return { ...state, entry: [{ type: "sagaFailCancelled" }, ...own] };
    }
    if (steps.some(({ retryState }) => retryState === path)) {
      const [choices = []] = Object.values(state.after ?? {});
      return { ...state, always: choices.slice(-1) };
    }
    if (path === "idle") return { ...state, always: undoLatest };
    // An undo also applies to a saga that has completed.
    if (path === "completed") return { always: undoLatest };
    const request = requests.find(({ waiting, paused }) => waiting === path || paused === path);
    if (request !== undefined) return redirectRequest(state, path, request);
    if (!/^steps\.[^.]+$/.test(path) || requests.some((one) => path === `steps.${one.step}`))
      return state;
    if (state.type === "parallel")
      return { ...state, onDone: [{ target: state.onDone?.[0]?.target }] };
    const [invoke] = state.invoke ?? [];
    if (invoke === undefined) return { ...state, always: undoLatest };
    const onDone = undoAfter(invoke.id, invoke.onDone?.[0]);
    // A failure starts neither another round nor the next step.
    const meta = invoke.onError?.at(-1)?.meta;
    const onError = maySurviveFailure(saga.calls.get(invoke.id) ?? {})
      ? undoLatest.map((target) => ({ meta, ...target }))
      : invoke.onError;
    return { ...state, invoke: [{ ...invoke, onDone, onError }] };
  };

  return {
    ...chart,
    on: { ...chart.on, [CANCEL_EVENT]: [{ actions: [{ type: "sagaCancel" }] }] },
    states: mapStates(chart, "", redirect),
  };
}

function mapStates(
  { states = {} }: ChartState,
  prefix: string,
  map: (state: ChartState, path: string) => ChartState,
): Readonly<Record<string, ChartState>> {
  const entries = Object.entries(states).map(([key, state]) => {
    const path = prefix + key;
    const inner = state.states === undefined ? {} : { states: mapStates(state, `${path}.`, map) };
    return [key, map({ ...state, ...inner }, path)];
  });
  return Object.fromEntries(entries);
}
