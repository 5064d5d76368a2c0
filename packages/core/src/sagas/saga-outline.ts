import type { Chart, ChartInvoke } from "../charts/chart.ts";
import type { CompiledMachine } from "../charts/compile-chart.ts";
import { requestsOf } from "../charts/saga-requests.ts";
import { findTarget, type IndexedState, indexStates } from "../charts/state-index.ts";

/** A saga step that calls a service. */
export interface OutlineStep {
  /** The step's name, which is also the id of its call. */
  readonly name: string;
  readonly src: string;
  /** Path of the state that calls the service. */
  readonly state: string;
  /** Path of the state that waits between attempts; absent without `retry`. */
  readonly retryState?: string;
  readonly compensation?: OutlineCompensation;
}

/** The compensation of a step, wait or request. */
export interface OutlineCompensation {
  readonly step: string;
  /** The id of the compensation's call. */
  readonly ref: string;
  readonly src: string;
  /** Whether the compensation also runs when its own step has failed. */
  readonly isOnFailure: boolean;
}

/** The steps of a saga. They are read from its chart, so that they are known for every stored version. */
export interface SagaOutline {
  readonly steps: ReadonlyMap<string, OutlineStep>;
  /** The compensations, in the order in which they run. */
  readonly compensations: readonly OutlineCompensation[];
}

const outlines = new WeakMap<CompiledMachine, SagaOutline | undefined>();

/** The outline of a machine's saga; undefined unless `sagaBuilder` built its chart. */
export function sagaOutlineOf(machine: CompiledMachine): SagaOutline | undefined {
  if (!outlines.has(machine)) outlines.set(machine, readOutline(machine));
  return outlines.get(machine);
}

function readOutline({ chart, logic, internals }: CompiledMachine): SagaOutline | undefined {
  if (internals.tree !== undefined || logic.actions?.sagaRecord === undefined) return undefined;
  return outlineOfChart(chart);
}

/** The outline of a stored chart, without its code. Undefined if it lacks the states that `sagaBuilder` writes. */
export function outlineOfChart(chart: Chart): SagaOutline | undefined {
  const index = indexStates(chart);
  if (!index.byPath.has("steps") || index.byPath.get("failed")?.kind !== "final") return undefined;
  const targetOf = (from: IndexedState, on: "onDone" | "onError") => {
    const [target = ""] = from.state.invoke?.[0]?.[on]?.[0]?.target ?? [];
    return findTarget(index, from, target);
  };

  /**
   * Read the compensation that a state performs. A request's compensation has no service call, so its `src` is the type
   * of its command.
   */
  const undoOf = (state: IndexedState) => {
    const step = state.keys.at(-1) ?? "";
    const [invoke] = state.state.invoke ?? [];
    if (invoke !== undefined)
      return { step, ref: invoke.id, src: invoke.src, next: targetOf(state, "onDone") };
    const request = requestsOf(chart).find((one) => one.isCompensation && one.step === step);
    const last = state.children.find(({ keys }) => keys.at(-1) !== "sending");
    if (request === undefined || last === undefined) return undefined;
    const [success] = last.state.on?.[request.success ?? ""] ?? last.state.always ?? [];
    const next = findTarget(index, last, success?.target?.[0] ?? "");
    return { step, ref: `compensate_${step}`, src: request.command, next };
  };

  const compensations: OutlineCompensation[] = [];
  const { initial } = index.byPath.get("compensating")?.state ?? {};
  for (let at = index.byPath.get(`compensating.${initial}`); at !== undefined; ) {
    const undo = undoOf(at);
    if (undo === undefined || compensations.some(({ ref }) => ref === undo.ref)) break;
    const { next, ...compensation } = undo;
    compensations.push({
      ...compensation,
      isOnFailure: at.state.meta?.compensateOnFailure === true,
    });
    at = next;
  }

  const steps = index.all.flatMap((state): OutlineStep[] => {
    const invoke = state.state.invoke?.find(isStepCall);
    if (invoke === undefined) return [];
    const failed = targetOf(state, "onError");
    const isRetry = failed?.parent === state.parent && failed?.state.after !== undefined;
    const compensation = compensations.find(({ step }) => step === invoke.id);
    const step = { name: invoke.id, src: invoke.src, state: state.path, compensation };
    return [isRetry ? { ...step, retryState: failed.path } : step];
  });
  return { steps: new Map(steps.map((step) => [step.name, step])), compensations };
}

function isStepCall({ onDone }: ChartInvoke): boolean {
  return onDone?.[0]?.actions?.some(({ type }) => type === "sagaRecord") === true;
}
