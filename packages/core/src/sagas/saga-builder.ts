import { childOf } from "../charts/child-mark.ts";
import type { MachineLogic, Service } from "../charts/logic.ts";
import type { JsonObject } from "../kernel/json.ts";
import { refuseMistake } from "../kernel/mistakes.ts";
import { throwReturnedFailure } from "../kernel/outcomes/returned-failure.ts";
import { fieldsOf } from "../kernel/unknown-options.ts";
import type {
  BuilderOfSchema,
  OptionsWithSchema,
  SagaBuilder,
  SagaOptions,
} from "./builder-types.ts";
import { childLogic, withChildCalls } from "./child-saga.ts";
import { checkFromContext, type FromContext } from "./conditions.ts";
import { refuseInParallel, withContinueOn } from "./continue-on.ts";
import { pauseLogic, unrecognizedErrorLogic } from "./error-policies.ts";
import { InvalidSagaError } from "./errors.ts";
import {
  type AnyForEachOptions,
  declareForEach,
  type ForEachLogic,
  mergeForEachLogic,
} from "./for-each.ts";
import { describeInput } from "./input-schema.ts";
import { keyPoliciesOf } from "./key-options.ts";
import { type FailureAction, failureActionsOf, failureKeysOf, failureLogic } from "./on-failure.ts";
import { withPendingMarks } from "./pending-options.ts";
import { checkPivot, findPivot } from "./pivot.ts";
import { checkPublishedResults, PUBLISHED_RESULTS_LOGIC } from "./published-results.ts";
import { type RequestDeclaration, requestStage } from "./request-stage.ts";
import { betweenOf } from "./rounds.ts";
import { buildSagaChart } from "./saga-chart.ts";
import { cancelAfterLogic, checkSagaDuration } from "./saga-durations.ts";
import { sagaLogic } from "./saga-logic.ts";
import { betweenStepsOf } from "./saga-names.ts";
import { checkReplyTypes, checkStageNames, compensationsOf, type SagaStage } from "./saga-stage.ts";
import {
  checkEventName,
  checkIdentifier,
  checkSharedCompensation,
  checkText,
  type DerivedFacts,
  declareStep,
  type SagaStep,
} from "./saga-step.ts";
import type { Limits, SagaEvent, StepOptions } from "./saga-types.ts";
import { type SleepDeclaration, sleepStage } from "./sleep-stage.ts";
import { checkDefaults, DEFAULTABLE_OPTIONS, withDefaults } from "./step-defaults.ts";
import { type ServiceLimits, withStageLimits } from "./step-limits.ts";
import { optionsOf, type StepKind } from "./step-options.ts";
import type { IfNotJson, Loaded } from "./stored-types.ts";
import { refuseUnknownOptions } from "./unknown-options.ts";
import { type WaitDeclaration, waitStage } from "./wait-stage.ts";

const SAGA_OPTIONS = [
  ...fieldsOf<SagaOptions>({
    startEvent: true,
    version: true,
    pauseOn: true,
    unrecognizedErrors: true,
    cancelAfterMs: true,
    undoWithinMs: true,
    stepEvents: true,
    publishResults: true,
    defaults: true,
    input: true,
  }),
  // Listed so that they are suggested for an option that belongs in `defaults`.
  ...DEFAULTABLE_OPTIONS.map((option) => `defaults.${option}`),
];

/** What a builder has declared. It is replaced and never changed, so that branches can share it. */
interface Declared {
  readonly stages: readonly SagaStage[];
  readonly onFailure: readonly FailureAction[];
  readonly functions: Readonly<Record<string, Service>>;
  readonly itemLogic: readonly ForEachLogic[];
  readonly limits: ServiceLimits;
  readonly keys: NonNullable<MachineLogic["keys"]>;
  readonly conditions: ReadonlyMap<string, FromContext>;
  /** The logic that no option sets. */
  readonly rules?: Pick<MachineLogic, "endsDeadCalls">;
}

const NOTHING_DECLARED: Declared = {
  stages: [],
  onFailure: [],
  functions: {},
  itemLogic: [],
  limits: {},
  keys: {},
  conditions: new Map(),
};

type AnyEvent = { readonly type: string; readonly [field: string]: unknown };
type When = { readonly when?: FromContext };
type AnyStepOptions = StepOptions<unknown, unknown, string, unknown> & When;
type AnyWaitOptions = Omit<WaitDeclaration, "compensate"> &
  Pick<AnyStepOptions, "compensate" | "compensateLimit" | "when">;
type NamedCode = Pick<MachineLogic, "services" | "actions">;

/**
 * Start declaring a saga without the defaults of `defineSaga`: a step gets one attempt, and any failure compensates.
 *
 * @typeParam Schema - the type of the `input` schema, which gives the input its type; needed only to declare `Event`
 */
export function sagaBuilder<Schema, Event extends SagaEvent = AnyEvent>(
  name: string,
  options: OptionsWithSchema<Schema>,
): BuilderOfSchema<Schema, Event>;
/**
 * Start declaring a saga without the defaults of `defineSaga`: a step gets one attempt, and any failure compensates.
 *
 * @typeParam Input - the data that starts the saga, if JSON changes its type: steps read a `Date` as a string
 */
export function sagaBuilder<Input, Event extends SagaEvent = AnyEvent>(
  name: IfNotJson<Input, string>,
  options?: SagaOptions<NoInfer<Input>, NoInfer<Input>>,
): SagaBuilder<Loaded<Input>, Event, unknown, Input>;
/**
 * Start declaring a saga without the defaults of `defineSaga`: a step gets one attempt, and any failure compensates.
 *
 * @typeParam Input - the data that starts the saga
 * @typeParam Event - the events that the saga waits for, with their payload fields next to `type`
 * @param name - the machine id, which also prefixes the event types that the saga publishes
 * @throws {InvalidSagaError} if the name is not an identifier, the start event is not a valid external event name, or
 *   another option is invalid
 */
export function sagaBuilder<Input = unknown, Event extends SagaEvent = AnyEvent>(
  name: string,
  options?: SagaOptions<NoInfer<Input>, NoInfer<Input>>,
): SagaBuilder<Input, Event>;
export function sagaBuilder(name: string, options: SagaOptions<unknown, never> = {}): unknown {
  return createBuilder(name, options, NOTHING_DECLARED);
}

/** The builder of `defineSaga`, whose rules also apply to its branches. */
export function builderWithRules(
  name: string,
  options: SagaOptions<unknown, never>,
  rules: NonNullable<Declared["rules"]>,
): object {
  return createBuilder(name, options, { ...NOTHING_DECLARED, rules });
}

function createBuilder(
  name: string,
  sagaOptions: SagaOptions<unknown, never>,
  inherited: Declared,
): object {
  const { startEvent, version, stepEvents = true, defaults = {}, input } = sagaOptions;
  const { publishResults, undoWithinMs } = sagaOptions;
  checkIdentifier("saga", name);
  refuseUnknownOptions(`saga '${name}'`, sagaOptions, SAGA_OPTIONS);
  if (startEvent !== undefined) checkEventName("startEvent", startEvent);
  if (version !== undefined) checkText("version", version);
  if (typeof stepEvents !== "boolean")
    throw new InvalidSagaError(
      `stepEvents must be true or false, got ${JSON.stringify(stepEvents)}`,
    );
  checkDefaults(defaults);
  checkSagaDuration("undoWithinMs", undoWithinMs);
  const described = describeInput(name, input);
  const policies = {
    ...pauseLogic(sagaOptions.pauseOn),
    ...unrecognizedErrorLogic(sagaOptions.unrecognizedErrors),
    ...cancelAfterLogic(sagaOptions.cancelAfterMs),
    ...(startEvent !== undefined && { startEvent }),
    ...(input && { inputSchema: input }),
  };
  let declared = inherited;
  let isBuilt = false;

  const allSteps = (): SagaStep[] => declared.stages.flatMap(({ steps }) => steps);
  /** The options with which a step is declared. The types reject unknown ones, but a project is loaded without them. */
  const prepare = <Options extends object>(kind: StepKind, step: string, given: Options) => {
    const options = withChildCalls(step, given, findPivot(declared.stages) !== undefined);
    refuseUnknownOptions(`step '${step}'`, options, optionsOf(kind));
    return withDefaults(kind === "step" ? withContinueOn(step, options) : options, defaults);
  };
  const addKeys = (keys: Declared["keys"]): object => {
    declared = { ...declared, keys: { ...declared.keys, ...keys } };
    return builder;
  };
  const add = (
    kind: "step" | "parallel",
    stageName: string,
    given: Readonly<Record<string, AnyStepOptions>>,
    {
      ofItems,
      betweenRoundsOf,
    }: { readonly ofItems?: DerivedFacts; readonly betweenRoundsOf?: string } = {},
  ): object => {
    const steps: SagaStep[] = [];
    const services: Record<string, Service> = {};
    const keys = {};
    const withLimits: Record<string, AnyStepOptions> = {};
    for (const [step, own] of Object.entries(given)) {
      const prepared = ofItems ? own : prepare("step", step, own);
      withLimits[step] = prepared;
      if (!ofItems) Object.assign(keys, keyPoliciesOf(step, prepared, defaults));
      const { invoke, compensate, ...options } = prepared;
      const named = {
        invoke: nameOf(invoke as string | Service, step, services),
        compensate: nameOf(compensate, `compensate_${step}`, services),
      };
      const facts = ofItems ?? { child: childOf(invoke)?.machineId, betweenRoundsOf };
      steps.push(declareStep(step, { ...options, ...named }, [...allSteps(), ...steps], facts));
    }
    if (steps.length === 0)
      throw new InvalidSagaError(`parallel step '${stageName}' needs at least one step`);
    push({ kind, name: stageName, steps } as SagaStage, services, withLimits);
    return addKeys(keys);
  };
  const addWait = (step: string, given: AnyWaitOptions, betweenRoundsOf?: string): object => {
    const { compensate, ...options } = prepare("waitFor", step, given);
    const services: Record<string, Service> = {};
    const named = { compensate: nameOf(compensate, `compensate_${step}`, services) };
    const keys = keyPoliciesOf(step, { ...options, compensate }, defaults);
    push(waitStage(step, { ...options, ...named }, betweenRoundsOf), services, { [step]: options });
    return addKeys(keys);
  };
  /** Add the steps that run between the rounds of a step, which is added next. */
  const addBetween = (step: string, kind: "step" | "waitFor", options: object): void => {
    const { notify, event = [], timeoutMs, onTimeout } = betweenOf(step, kind, options);
    const names = betweenStepsOf(step);
    // No step reads its result, which therefore need not be storable.
    const invoke = async (call: unknown): Promise<void> =>
      throwReturnedFailure(await notify?.(call as never));
    const notifying = { invoke, continueOn: "any-error" } as AnyStepOptions;
    if (notify) add("step", names.notify, { [names.notify]: notifying }, { betweenRoundsOf: step });
    if (typeof event === "string" || timeoutMs !== undefined)
      addWait(names.wait, { event, timeoutMs, onTimeout }, step);
  };
  /** @param given - the options of the stage's steps, by name */
  const push = (
    stage: SagaStage,
    services: Record<string, Service>,
    given: Readonly<Record<string, When & Limits<never>>>,
  ): object => {
    const conditions = new Map(declared.conditions);
    for (const [step, { when }] of Object.entries(given)) {
      checkFromContext(step, "when", when);
      if (when !== undefined) conditions.set(step, when);
    }
    const stages = [...declared.stages, stage];
    checkStageNames(stage, declared.stages, conditions);
    checkPivot(stage, declared.stages, conditions);
    checkReplyTypes(stages, startEvent);
    const compensations = compensationsOf(stages);
    for (const own of compensationsOf([stage])) checkSharedCompensation(own, compensations);
    const limits = withStageLimits(declared.limits, stage, given);
    if (isBuilt) refuseMistake(sharedStepsError(name, declared.stages, stage));
    isBuilt = false;
    const functions = { ...declared.functions, ...services };
    declared = { ...declared, stages, conditions, limits, functions };
    return builder;
  };
  const logic = (): MachineLogic => {
    const { stages, conditions, functions, limits, keys, itemLogic } = declared;
    const { warnings } = described;
    const parts = [
      failureLogic(declared.onFailure, defaults),
      ...(publishResults ? [PUBLISHED_RESULTS_LOGIC] : []),
    ];
    const merged = itemLogic.reduce<MachineLogic>(mergeForEachLogic, {
      ...sagaLogic(stages, conditions, parts),
      ...policies,
      ...declared.rules,
      ...(Object.keys(functions).length === 0 ? {} : { services: { ...functions } }),
      ...(Object.keys(limits).length === 0 ? {} : { limits }),
      ...(Object.keys(keys).length === 0 ? {} : { keys }),
      ...(warnings.length === 0 ? {} : { warnings }),
    });
    return withPendingMarks({ ...merged, ...childLogic(merged.services) });
  };
  const build = (): JsonObject => {
    if (declared.stages.length === 0) throw new InvalidSagaError("a saga needs at least one step");
    checkPublishedResults(publishResults, declared.stages);
    isBuilt = true;
    const inputSchema = described.jsonSchema;
    const onFailure = failureActionsOf(declared.onFailure);
    const own = {
      name,
      version,
      startEvent,
      stepEvents,
      publishResults,
      undoWithinMs,
      inputSchema,
      onFailure,
    };
    return buildSagaChart({ ...declared, ...own });
  };

  const builder = {
    step(stepName: string, options: AnyStepOptions) {
      checkIdentifier("step", stepName);
      addBetween(stepName, "step", options);
      return add("step", stepName, { [stepName]: options });
    },
    parallel(stageName: string, steps: Record<string, AnyStepOptions>) {
      for (const [step, options] of Object.entries(steps)) refuseInParallel(step, options);
      return add("parallel", stageName, steps);
    },
    forEach(stepName: string, given: AnyForEachOptions & When) {
      const options = prepare("forEach", stepName, given);
      const ofItems = declareForEach(stepName, options);
      const keys = keyPoliciesOf(stepName, options, defaults);
      const { when, limit, compensateLimit, tolerate, invoke } = options;
      const step = { ...ofItems.step, when, limit, compensateLimit } as AnyStepOptions;
      add(
        "step",
        stepName,
        { [stepName]: step },
        { ofItems: { child: childOf(invoke)?.machineId, tolerate } },
      );
      declared = { ...declared, itemLogic: [...declared.itemLogic, ofItems.logic] };
      return addKeys(keys);
    },
    waitFor(stepName: string, options: AnyWaitOptions) {
      addBetween(stepName, "waitFor", options);
      return addWait(stepName, options);
    },
    request(stepName: string, options: RequestDeclaration & When) {
      const stage = requestStage(stepName, options);
      return push(stage, {}, { [stepName]: options });
    },
    sleep: (stepName: string, options: SleepDeclaration & When = {}) =>
      push(sleepStage(stepName, options), {}, { [stepName]: options }),
    onFailure(...actions: readonly FailureAction[]) {
      for (const action of actions)
        if (typeof action !== "function") checkText("onFailure", action);
      declared = { ...declared, onFailure: [...declared.onFailure, ...actions] };
      return addKeys(failureKeysOf(declared.onFailure, defaults));
    },
    branch: (ownName = name, options: Pick<SagaOptions, "version" | "publishResults"> = {}) =>
      createBuilder(
        ownName,
        { ...sagaOptions, ...options, publishResults: options.publishResults ?? publishResults },
        declared,
      ),
    build,
    logic,
    machine(named: NamedCode = {}) {
      const own = logic();
      const services = { ...own.services, ...named.services };
      const actions = { ...own.actions, ...named.actions };
      return { chart: build(), logic: { ...own, services, actions } };
    },
    get steps(): readonly SagaStep[] {
      return Object.freeze(allSteps());
    },
  };
  return builder;
}

function sharedStepsError(saga: string, before: readonly SagaStage[], added: SagaStage): Error {
  return new InvalidSagaError(
    `step '${added.name}' was added after saga '${saga}' had been built, so the new saga would also have all steps of that one, up to '${before.at(-1)?.name}'; call branch() on the builder whose steps they share`,
  );
}

/**
 * Return a service name unchanged, or register a function in `services` and return the name it was registered under.
 */
function nameOf<Code>(
  code: Code,
  service: string,
  services: Record<string, Service>,
): Exclude<Code, CallableFunction> | string {
  if (typeof code !== "function") return code as Exclude<Code, CallableFunction>;
  services[service] = code as Service;
  return service;
}
