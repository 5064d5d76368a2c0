import type { ChartInvoke } from "../charts/chart.ts";
import type { CompiledMachine } from "../charts/compile-chart.ts";
import { findTarget, type IndexedState, indexStates } from "../charts/state-index.ts";

/** A saga step that calls a service. */
export interface OutlineStep {
  /** Also the id of its call. */
  readonly name: string;
  readonly src: string;
  /** Path of the state that calls the service. */
  readonly state: string;
  /** Path of the state that waits between attempts; absent without `retry`. */
  readonly retryState?: string;
  readonly compensation?: OutlineCompensation;
}

/** The compensation of a step or wait. */
export interface OutlineCompensation {
  readonly step: string;
  /** The id of its call. */
  readonly ref: string;
  readonly src: string;
  /** It also runs when its own step has failed. */
  readonly isOnFailure: boolean;
}

/** The steps of a saga. They are read from its chart, so that they are known for every stored version. */
export interface SagaOutline {
  readonly steps: ReadonlyMap<string, OutlineStep>;
  /** In the order in which they run. */
  readonly compensations: readonly OutlineCompensation[];
}

const outlines = new WeakMap<CompiledMachine, SagaOutline | undefined>();

/** Undefined unless `sagaBuilder` wrote the machine's chart. */
export function sagaOutlineOf(machine: CompiledMachine): SagaOutline | undefined {
  if (!outlines.has(machine)) outlines.set(machine, readOutline(machine));
  return outlines.get(machine);
}

function readOutline({ chart, logic, internals }: CompiledMachine): SagaOutline | undefined {
  if (internals.tree !== undefined || logic.actions?.sagaRecord === undefined) return undefined;
  const index = indexStates(chart);
  if (!index.byPath.has("steps") || index.byPath.get("failed")?.kind !== "final") return undefined;
  const targetOf = (from: IndexedState, on: "onDone" | "onError") => {
    const [target = ""] = from.state.invoke?.[0]?.[on]?.[0]?.target ?? [];
    return findTarget(index, from, target);
  };

  const compensations: OutlineCompensation[] = [];
  const { initial } = index.byPath.get("compensating")?.state ?? {};
  let at = index.byPath.get(`compensating.${initial}`);
  for (; at?.state.invoke?.[0] !== undefined; at = targetOf(at, "onDone")) {
    const { id: ref, src } = at.state.invoke[0];
    if (compensations.some((known) => known.ref === ref)) break;
    const isOnFailure = at.state.meta?.compensateOnFailure === true;
    compensations.push({ step: at.keys.at(-1) ?? "", ref, src, isOnFailure });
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
