import type { Chart, ChartInvoke, ChartTransition } from "../charts/chart.ts";
import type { CompiledMachine } from "../charts/compile-chart.ts";
import type { MachineLogic } from "../charts/logic.ts";
import { publishedResultsOf } from "../charts/publish-declaration.ts";
import {
  findTarget,
  type IndexedState,
  indexStates,
  type StateIndex,
} from "../charts/state-index.ts";
import { transitionGroupsOf } from "../charts/state-transitions.ts";
import { isJsonObject } from "../kernel/json.ts";
import { type ChartRequest, requestsOf } from "./chart-requests.ts";
import {
  betweenStepsOf,
  KEEP_RECEIVED,
  pendingMarkOf,
  SAGA_STATES,
  serviceOfGroup,
  TIMED_OUT,
} from "./saga-names.ts";
import { hasOneCall, type StepFacts } from "./step-facts.ts";

/** What a saga's author declared. It is read from the chart, so it is known for every stored version, without its code. */
export interface SagaModel {
  /** Absent if the saga starts without an event. */
  readonly startEvent?: string;
  /** Every step, in declaration order. */
  readonly steps: readonly ModelStep[];
  /** The steps that call a service, by name. */
  readonly calls: ReadonlyMap<string, CallStep>;
  /** The point of no return, if the saga has one. */
  readonly pivot?: ModelStep;
  /** The compensations, in the order in which they run. */
  readonly compensations: readonly ModelCompensation[];
  /** The steps whose results the end events carry. Absent if they carry the whole context. */
  readonly publishResults?: readonly string[];
  /** Absent unless the saga declares it. */
  readonly undoWithinMs?: number;
}

/** A declared step. */
export type ModelStep = StepBase &
  (
    | { readonly kind: "call" | "forEach"; readonly src: string }
    | { readonly kind: "request"; readonly request: ChartRequest }
    | ModelWait
    | { readonly kind: "sleep" }
  );

/** A step that calls a service. Its name is also the id of its call. */
export type CallStep = Extract<ModelStep, { readonly src: string }>;

interface ModelWait {
  readonly kind: "wait";
  /** The events that complete the step. Empty for a pause between rounds. */
  readonly events: readonly string[];
  readonly rejectEvent?: string;
  /** Set if the result is `{ event, data }`, instead of the event's data. */
  readonly namesEvent?: true;
  readonly continuesOnTimeout?: true;
}

interface StepBase extends StepFacts {
  readonly name: string;
  /** The name of the `parallel` group that contains the step. */
  readonly group?: string;
  /** Path of the state that performs the step. */
  readonly state: string;
  /** Path of the state that waits between attempts; absent without `retry`. */
  readonly retryState?: string;
  /** The ref of the timer of `retryState`. */
  readonly retryTimer?: string;
  /** Path of the state that evaluates `when`; absent without `when`. */
  readonly choiceState?: string;
  /** The step's timeout, or the end of a sleep. */
  readonly timer?: ModelTimer;
  /** Whether the step is declared `readOnly`. */
  readonly isReadOnly: boolean;
  readonly isAfterPivot?: true;
  /** Set if the step declares `pendingMs`. */
  readonly canPend?: true;
  readonly compensation?: ModelCompensation;
}

interface ModelTimer {
  readonly ref: string;
  /** Absent if the delay is computed. */
  readonly delayMs?: number;
}

/** The compensation of a step. */
export interface ModelCompensation {
  readonly step: string;
  /** Path of the state that performs the compensation. */
  readonly state: string;
  /** The id of the compensation's call. */
  readonly ref: string;
  /** The service, or the type of a request's compensating command. */
  readonly src: string;
  readonly request?: ChartRequest;
  /** Whether the compensation also runs when its own step has failed. */
  readonly isOnFailure: boolean;
  /** Set if the step declares `compensatePendingMs`. */
  readonly canPend?: true;
}

const models = new WeakMap<Chart, SagaModel | undefined>();

/** The model of a parsed chart; undefined unless `sagaBuilder` built the chart. */
export function sagaModelOf(chart: Chart): SagaModel | undefined {
  if (!models.has(chart)) models.set(chart, readModel(chart));
  return models.get(chart);
}

/** The model of a machine; undefined unless it has both a saga's chart and a saga's logic. */
export function sagaOfMachine({ chart, logic, internals }: CompiledMachine): SagaModel | undefined {
  const hasLogic = internals.tree === undefined && hasSagaLogic(logic);
  return hasLogic ? sagaModelOf(chart) : undefined;
}

/** Whether logic comes from `sagaBuilder`. For a machine whose chart has not been parsed yet. */
export function hasSagaLogic(logic: MachineLogic | undefined): boolean {
  return logic?.actions?.sagaRecord !== undefined;
}

/** Like {@link hasSagaLogic}, for a saga with a request step. */
export function hasRequestLogic(logic: MachineLogic | undefined): boolean {
  return logic?.actions?.sagaFailRequest !== undefined;
}

/** The steps that the saga's author has named, without those that run between rounds. */
export function namedStepsOf({ steps }: Pick<SagaModel, "steps">): readonly ModelStep[] {
  return steps.filter(({ betweenRoundsOf }) => betweenRoundsOf === undefined);
}

/** The step with this name, of any kind. */
export function findStep({ steps }: SagaModel, name: string): ModelStep | undefined {
  return steps.find((step) => step.name === name);
}

/** Whether a step changes something outside the saga, and has no compensation. */
export function isIrreversible({ kind, compensation, isReadOnly }: ModelStep): boolean {
  return kind !== "wait" && kind !== "sleep" && compensation === undefined && !isReadOnly;
}

/** Whether a wait with a compensation takes this event, which therefore stands for an effect such as a payment. */
export function hasCompensatedWait({ steps }: SagaModel, eventType: string): boolean {
  return steps.some(
    (step) => step.kind === "wait" && !!step.compensation && step.events.includes(eventType),
  );
}

/** The steps that are declared with `compensate: false` or `readOnly`. Empty unless the chart is a saga's. */
export function stepsThatMayRemain(chart: Chart): readonly string[] {
  const steps = sagaModelOf(chart)?.steps ?? [];
  return steps.flatMap(({ name, mayRemain, isReadOnly }) => (mayRemain || isReadOnly ? name : []));
}

/** Whether a step is the saga's last one, or in a `parallel` group with it. */
export function isInLastStage({ steps }: SagaModel, { name, group }: ModelStep): boolean {
  const last = steps.at(-1);
  return (group ?? name) === (last?.group ?? last?.name);
}

/** Whether this is the result of a wait that continued after its timeout. */
export function hasTimedOut(step: ModelStep, result: unknown): boolean {
  return (
    step.kind === "wait" &&
    step.continuesOnTimeout === true &&
    isJsonObject(result) &&
    result.event === TIMED_OUT
  );
}

interface Source {
  readonly index: StateIndex;
  readonly requests: readonly ChartRequest[];
}

function readModel(chart: Chart): SagaModel | undefined {
  const { states = {}, context } = chart;
  if (!(SAGA_STATES.steps in states) || states[SAGA_STATES.failed]?.type !== "final")
    return undefined;
  const source = { index: indexStates(chart), requests: requestsOf(chart) };
  const compensations = readCompensations(source);
  const read = statesInOrder(source).flatMap((at) => readStep(source, at, compensations) ?? []);
  const pivot = read.find(({ isPivot }) => isPivot);
  const steps = read.map(
    (step, at): ModelStep =>
      pivot && at > read.indexOf(pivot) ? { ...step, isAfterPivot: true } : step,
  );
  const calls = new Map(steps.flatMap((step) => ("src" in step ? [[step.name, step]] : [])));
  const hasContext = "results" in context && "compensated" in context;
  if (steps.length === 0 || (calls.size === 0 && !hasContext)) return undefined;
  const [startEvent] = Object.keys(states[SAGA_STATES.idle]?.on ?? {});
  const publishResults = publishedResultsOf(states[SAGA_STATES.failed]);
  const undoWithinMs = chart.meta?.undoWithinMs;
  const optional = {
    ...(pivot && { pivot }),
    ...(publishResults && { publishResults }),
    ...(typeof undoWithinMs === "number" && { undoWithinMs }),
  };
  return { startEvent, steps, calls, compensations, ...optional };
}

/** All states, with those of the steps in the order in which they run. A stored chart's key order is not relied on. */
function statesInOrder(source: Source): readonly IndexedState[] {
  const stages = chainOf(source, SAGA_STATES.steps).flatMap((stage) => {
    const params = stage.state.onDone?.[0]?.guard?.params ?? stage.state.meta?.sagaGroup;
    if (!isJsonObject(params) || !Array.isArray(params.steps))
      return [...statesBetweenRounds(source, stage), stage];
    return params.steps.flatMap(
      (name) => source.index.byPath.get(`${stage.path}.${name}`)?.children ?? [],
    );
  });
  return [...new Set([...stages, ...source.index.all])];
}

/** They are listed before their step, because that step is still ahead while they run. */
function statesBetweenRounds({ index }: Source, at: IndexedState): readonly IndexedState[] {
  if (factsOf(at).rounds === undefined) return [];
  return Object.values(betweenStepsOf(at.path)).flatMap((path) => index.byPath.get(path) ?? []);
}

function factsOf({ state }: IndexedState): StepFacts {
  return (state.meta?.sagaStep ?? {}) as StepFacts;
}

/** The children of a state that the saga passes through if each one succeeds. */
function chainOf(source: Source, parent: string): readonly IndexedState[] {
  const { byPath } = source.index;
  const chain = new Set<IndexedState>();
  let at = byPath.get(`${parent}.${byPath.get(parent)?.state.initial}`);
  for (; at?.parent?.path === parent && !chain.has(at); at = successorOf(source, at)) chain.add(at);
  return [...chain];
}

function successorOf(source: Source, at: IndexedState): IndexedState | undefined {
  const from = waitingStateOf(source, at);
  const { invoke, onDone, on = {}, after = {}, always } = from.state;
  const success =
    invoke?.[0]?.onDone?.[0] ??
    onDone?.at(-1) ??
    Object.values(on).find(
      (one) => runs(one, "sagaReceive") || runs(one, "sagaCompensated"),
    )?.[0] ??
    Object.values(after)[0]?.[0] ??
    always?.[0];
  return targetOf(source, from, success);
}

function readCompensations(source: Source): readonly ModelCompensation[] {
  return chainOf(source, SAGA_STATES.compensating).flatMap((at) => {
    const step = at.keys.at(-1) ?? "";
    const [invoke] = at.state.invoke ?? [];
    const request = requestOf(source, at);
    const src = invoke?.src ?? request?.command;
    if (src === undefined) return [];
    const isOnFailure = at.state.meta?.compensateOnFailure === true;
    const ref = invoke?.id ?? `compensate_${step}`;
    return { step, state: at.path, ref, src, request, isOnFailure, ...pendingFactOf(invoke) };
  });
}

/** The step that a state performs, if any. */
function readStep(
  source: Source,
  at: IndexedState,
  compensations: readonly ModelCompensation[],
): ModelStep | undefined {
  const { state, parent, keys } = at;
  const invoke = state.invoke?.find(({ onDone }) => runs(onDone, "sagaRecord"));
  if (invoke === undefined && parent?.path !== SAGA_STATES.steps) return undefined;
  const name = invoke?.id ?? keys.at(-1) ?? "";
  const choice = parent?.children.find(
    (one) => runs(one.state.always, "sagaSkip") && successorOf(source, one) === at,
  );
  const step: StepBase = {
    ...factsOf(at),
    name,
    group: parent?.parent?.kind === "parallel" ? parent.parent.keys.at(-1) : undefined,
    state: at.path,
    choiceState: choice?.path,
    timer: timerOf(waitingStateOf(source, at)),
    isReadOnly: state.meta?.readOnly === true,
    compensation: compensations.find((one) => one.step === name),
  };
  if (invoke !== undefined) {
    const failed = targetOf(source, at, invoke.onError?.[0]);
    const isRetry =
      !hasOneCall(step) && failed?.parent === parent && failed?.state.after !== undefined;
    const kind = serviceOfGroup(invoke.src) === name ? "forEach" : "call";
    const retry = isRetry && { retryState: failed.path, retryTimer: timerOf(failed)?.ref };
    return { ...step, kind, src: invoke.src, ...retry, ...pendingFactOf(invoke) };
  }
  const request = requestOf(source, at);
  if (request !== undefined) return { ...step, kind: "request", request };
  const wait = readWait(at);
  if (wait !== undefined) return { ...step, ...wait };
  // The backoff between attempts has a timer too, but a guarded one.
  const [wake] = Object.values(state.after ?? {})[0] ?? [];
  return wake !== undefined && wake.guard === undefined ? { ...step, kind: "sleep" } : undefined;
}

function pendingFactOf(invoke: ChartInvoke | undefined): { readonly canPend: true } | undefined {
  return runs(invoke?.onDone, pendingMarkOf(invoke?.id ?? "")) ? { canPend: true } : undefined;
}

function readWait({ state: { on = {}, after = {} } }: IndexedState): ModelWait | undefined {
  const eventsThatRun = (action: string): string[] =>
    Object.keys(on).filter((event) => runs(on[event], action));
  const events = eventsThatRun("sagaReceive");
  const [timeout] = Object.values(after);
  const startsRound = runs(timeout, KEEP_RECEIVED);
  if (events[0] === undefined && !startsRound) return undefined;
  const params = on[events[0] ?? ""]?.[0]?.actions?.[0]?.params;
  return {
    kind: "wait",
    events,
    rejectEvent: eventsThatRun("sagaFail")[0],
    ...(isJsonObject(params) && "event" in params && { namesEvent: true }),
    ...((startsRound || runs(timeout, "sagaTimeOut")) && { continuesOnTimeout: true }),
  };
}

function timerOf(at: IndexedState): ModelTimer | undefined {
  const ref = transitionGroupsOf(at).find(({ kind }) => kind === "after")?.xstateType;
  if (ref === undefined) return undefined;
  const delayMs = Number(Object.keys(at.state.after ?? {})[0]);
  return Number.isNaN(delayMs) ? { ref } : { ref, delayMs };
}

function requestOf({ requests }: Source, { path }: IndexedState): ChartRequest | undefined {
  return requests.find(({ waiting }) => waiting === `${path}.waiting`);
}

/** For a request, the state that follows sending its command; otherwise the state itself. */
function waitingStateOf(source: Source, at: IndexedState): IndexedState {
  if (requestOf(source, at) === undefined) return at;
  return at.children.find(({ keys }) => ["waiting", "sent"].includes(keys.at(-1) ?? "")) ?? at;
}

function targetOf(
  { index }: Source,
  from: IndexedState,
  transition: ChartTransition | undefined,
): IndexedState | undefined {
  return findTarget(index, from, transition?.target?.[0] ?? "");
}

function runs(transitions: readonly ChartTransition[] | undefined, action: string): boolean {
  return transitions?.some(({ actions }) => actions?.some(({ type }) => type === action)) === true;
}
