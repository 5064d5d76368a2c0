import { fromPromise } from "xstate";
import { CHILD, childOf } from "../charts/child-mark.ts";
import type { MachineLogic } from "../charts/logic.ts";
import type { JsonObject } from "../kernel/json.ts";
import { checkFromContext, type FromContext } from "./conditions.ts";
import { InvalidSagaError } from "./errors.ts";
import { hasSagaLogic } from "./saga-model.ts";

/** The options that a child's own steps replace. */
const OWN_OPTIONS = [
  ...["timeoutMs", "retry", "keyPerAttempt", "limit", "compensate", "compensateRetry"],
  ...["compensateTimeoutMs", "compensateOnFailure", "compensateLimit"],
  ...["keyLifetimeMs", "compensateKeyLifetimeMs", "lookup", "compensateLookup"],
  ...["pendingMs", "compensatePendingMs", "abort", "abortAfterMs"],
  ...["continueOn", "rounds", "between"],
];

/** The result of a builder's `machine()`, used as a child. */
export interface Saga<Input, Results> {
  readonly chart: JsonObject;
  readonly logic: MachineLogic;
  readonly "~types"?: { readonly input: Input; readonly output: Results };
}

/** The option that goes with a saga as a step's `invoke`. */
export interface ChildOptions<Call, ChildInput> {
  /** Computes the input of a child saga. Must be synchronous and pure. Required if `invoke` is a saga. */
  readonly input?: (call: Call) => NoInfer<ChildInput>;
}

type SagaSnapshot<Results> =
  | { status: "active"; output: undefined; error: undefined }
  | { status: "done"; output: Results; error: undefined }
  | { status: "error"; output: undefined; error: unknown }
  | { status: "stopped"; output: undefined; error: undefined };

/** XState actor logic, typed structurally because the application may use a different XState version. */
type SagaActor<Input, Results> = {
  transition(
    snapshot: SagaSnapshot<Results>,
    event: { type: string; [field: string]: unknown },
    scope: unknown,
  ): SagaSnapshot<Results>;
  getInitialSnapshot(scope: unknown, input: Input): SagaSnapshot<Results>;
  getPersistedSnapshot(snapshot: SagaSnapshot<Results>): SagaSnapshot<unknown>;
};

/**
 * Actor logic with which an XState machine invokes a saga as its own instance. `onDone` receives the saga's results,
 * and `onError` its failure. `sendTo` sends it an event. Leaving the state cancels the saga with compensation.
 *
 * @param saga - the child, which must be among the project's `machines`
 * @throws {InvalidSagaError} if `saga` is not the result of a builder's `machine()`
 */
export function fromSaga<Input, Results>(saga: Saga<Input, Results>): SagaActor<Input, Results> {
  const machineId = idOf("fromSaga()", saga);
  const outsideEngine = async (): Promise<Results> => {
    throw new InvalidSagaError(
      `saga '${machineId}' can be invoked only by a machine that Sagascope runs`,
    );
  };
  return fromPromise<Results, Input>(Object.assign(outsideEngine, { [CHILD]: { machineId } }));
}

/** The `children` of logic with these functions, by service. */
export function childLogic(
  functions: Readonly<Record<string, unknown>> = {},
): Pick<MachineLogic, "children"> {
  const children = Object.entries(functions).flatMap(([src, code]) =>
    childOf(code) ? [[src, childOf(code)]] : [],
  );
  return children.length === 0 ? {} : { children: Object.fromEntries(children) };
}

/**
 * If a step's `invoke` is a saga, replace it with the marked functions that run and undo that child.
 *
 * @throws {InvalidSagaError} if an option does not apply to a child
 */
export function withChildCalls<Options extends object>(
  step: string,
  options: Options,
  isAfterPivot: boolean,
): Options {
  const { input, ...given } = { ...options } as Readonly<Record<string, unknown>>;
  if (typeof given.invoke !== "object" || !("logic" in Object(given.invoke))) return options;
  const child = {
    machineId: idOf(`invoke of step '${step}'`, given.invoke as Saga<unknown, unknown>),
  };
  if (input === undefined)
    throw new InvalidSagaError(
      `step '${step}' needs input, a function that returns the input of '${child.machineId}'`,
    );
  checkFromContext(step, "input", input);
  const misplaced = OWN_OPTIONS.find((option) => given[option] !== undefined);
  if (misplaced !== undefined) {
    throw new InvalidSagaError(
      `step '${step}' runs the saga '${child.machineId}', so set ${misplaced} on the steps of that saga`,
    );
  }
  // The engine calls this function only for the child's input. The step's result comes from the child.
  const invoke = Object.assign((call: never) => (input as FromContext)(call), { [CHILD]: child });
  if (isAfterPivot || given.pivot || given.readOnly) return { ...given, invoke } as Options;
  // The engine never calls this function: it undoes the child instead.
  const compensate = Object.assign(async () => null, { [CHILD]: { ...child, isUndo: true } });
  return { ...given, invoke, compensate } as Options;
}

function idOf(caller: string, saga: Saga<unknown, unknown>): string {
  if (hasSagaLogic(saga?.logic) && typeof saga.chart?.id === "string") return saga.chart.id;
  throw new InvalidSagaError(`${caller} needs a saga: the result of defineSaga(…).machine()`);
}
