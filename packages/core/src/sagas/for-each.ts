import type { ItemGroup, MachineLogic, Service } from "../charts/logic.ts";
import { unawaited } from "../kernel/ignoring-rejections.ts";
import type { JsonValue } from "../kernel/json.ts";
import { isPromise } from "../kernel/realm.ts";
import type { ChildOptions, Saga } from "./child-saga.ts";
import { InvalidSagaError } from "./errors.ts";
import type { KeyLifetimes, Lookups } from "./key-options.ts";
import { groupSrcOf } from "./saga-names.ts";
import { checkIdentifier, declareStep, type SagaStepOptions } from "./saga-step.ts";
import type {
  Compensated,
  Limits,
  ResultToUndo,
  SagaCall,
  SagaContext,
  SentKey,
  UndoKeys,
} from "./saga-types.ts";
import type { Loaded, Stored } from "./stored-types.ts";
import { checkTolerance, type Tolerance } from "./tolerance.ts";

const CONCURRENCY_MAX = 1_000;

/** The arguments of an item's call. */
export interface ItemCall<Input, Results, Item> extends SagaCall<Input, Results> {
  readonly item: Stored<Item>;
  /** The item's zero-based index. */
  readonly index: number;
}

/** An {@link ItemCall} whose item can be passed to any function of its declared type. */
type ItemCallOf<Input, Results, Item> = Omit<ItemCall<Input, Results, Item>, "item"> & {
  readonly item: Loaded<Item>;
};

type ItemArguments<Input, Results, Item> = Pick<
  ItemCallOf<Input, Results, Item>,
  "subject" | "context" | "item" | "index"
>;

/** The options of `forEach` whose `compensateOnFailure` is `OnFailure`. */
export type ItemOptions<Input, Results, Item, Result, ChildInput, OnFailure = boolean> = Readonly<
  CommonOptions<Input, Results, Item, Result, ChildInput>
> &
  UndoOptions<Input, Results, Item, Result, OnFailure>;

/** Wrapped in `Readonly`, these options keep their comments in a union. */
interface CommonOptions<Input, Results, Item, Result, ChildInput>
  extends Pick<
      SagaStepOptions,
      "timeoutMs" | "retry" | "compensateRetry" | "compensateTimeoutMs" | "readOnly" | "pauseOn"
    >,
    Limits<ItemArguments<Input, Results, Item>>,
    KeyLifetimes,
    Lookups<
      ItemCallOf<Input, Results, Item> & SentKey,
      NoInfer<Result>,
      ItemCallOf<Input, Results, Item> &
        UndoKeys & { readonly result: ResultToUndo<NoInfer<Result>> | undefined }
    >,
    ChildOptions<ItemArguments<Input, Results, Item>, ChildInput> {
  /** Selects the items when the step begins. Must be synchronous; load the items in an earlier step. Required. */
  readonly items: (args: { readonly context: SagaContext<Input, Results> }) => readonly Item[];
  /**
   * Maximum number of items per instance that are in flight or waiting for a retry, 1 to 1,000; default 1. Also applies
   * to compensation.
   */
  readonly concurrency?: number;
  /** The function called for each item, which is registered as a service with the step's name; or a saga to run for each. Required. */
  readonly invoke:
    | ((call: ItemCallOf<Input, Results, Item> & SentKey) => Promise<Result>)
    | Saga<ChildInput, Result>;
}

interface UndoOptions<Input, Results, Item, Result, OnFailure> {
  /**
   * Called for each item that succeeded, with its `result`. It is registered as the service `compensate_<step>`.
   * If an operator replays an unknown outcome, `result` is undefined despite its type. `false` says that the items' effects
   * may stay. Default: none, so a saga that fails after an item has succeeded has the status Effect remains.
   */
  readonly compensate?:
    | false
    | ItemCompensation<
        Input,
        Results,
        Item,
        ResultToUndo<NoInfer<Result>> | (true extends OnFailure ? undefined : never)
      >;
  /**
   * Also compensate the items that failed. They have no `result`, so use `stepIdempotencyKey` to find what to undo.
   * Default: `false`.
   */
  readonly compensateOnFailure?: OnFailure;
}

type ItemCompensation<Input, Results, Item, Result> = (
  call: ItemCallOf<Input, Results, Item> & UndoKeys & { readonly result: Result },
) => Promise<unknown>;

/** The options of `forEach`. Timeouts and retry policies apply to each item. */
export type ForEachOptions<Input, Results, Item, Result, ChildInput = unknown> =
  | ItemOptions<Input, Results, Item, Result, ChildInput, false>
  | (ItemOptions<Input, Results, Item, Result, ChildInput> & Compensated<true>);

/** The option that lets items fail. `Given` is inferred only if it is set. */
export interface Tolerant<Given> {
  /** How many items may fail without failing the step. The step's result then lists each item's outcome. Default: none. */
  readonly tolerate?: Given;
}

/** Gives the fields of `tolerate` their comments, which an inferred type lacks. */
export interface ToleranceFields {
  readonly tolerate?: Tolerance;
}

export type AnyForEachOptions = ForEachOptions<unknown, unknown, unknown, unknown> &
  Tolerant<Tolerance>;

/** The logic that the engine needs to run the items of a saga's `forEach` steps. */
export type ForEachLogic = Required<
  Pick<MachineLogic, "services" | "retries" | "timeouts" | "itemGroups">
>;

/**
 * Declare a `forEach` as an ordinary step whose single call represents all items. The step is compensated even when it
 * fails, because some of its items may have succeeded.
 *
 * @throws {InvalidSagaError} if an option is invalid
 */
export function declareForEach(name: string, options: AnyForEachOptions) {
  checkIdentifier("step", name);
  const { items, invoke, compensate, concurrency = 1, compensateOnFailure, tolerate } = options;
  checkTolerance(name, tolerate);
  if (tolerate !== undefined && compensateOnFailure) {
    throw new InvalidSagaError(
      `step '${name}' cannot have both tolerate and compensateOnFailure, because a tolerated failure starts no compensation`,
    );
  }
  checkFunction(name, "items", items);
  checkFunction(name, "invoke", invoke);
  if (compensate !== undefined && compensate !== false)
    checkFunction(name, "compensate", compensate);
  if (!Number.isInteger(concurrency) || concurrency < 1 || concurrency > CONCURRENCY_MAX) {
    throw new InvalidSagaError(
      `concurrency of step '${name}' must be an integer from 1 to ${CONCURRENCY_MAX}, got ${String(concurrency)}`,
    );
  }
  const undo = `compensate_${name}`;
  const { retry, timeoutMs, compensateRetry, compensateTimeoutMs, readOnly } = declareStep(
    name,
    { ...options, invoke: name, compensate: compensate && undo },
    [],
  );
  const step = { invoke: groupSrcOf(name), readOnly, pauseOn: options.pauseOn };
  const group: ItemGroup = { src: name, concurrency, select: items };
  const logic: ForEachLogic = {
    services: { [name]: invoke as unknown as Service, [step.invoke]: selectItems(name, items) },
    retries: retry === undefined ? {} : { [name]: retry },
    timeouts: timeoutMs === undefined ? {} : { [name]: timeoutMs },
    itemGroups: { [step.invoke]: group },
  };
  if (!compensate) return { step: { ...step, compensate }, logic };

  const undoAll = groupSrcOf(undo);
  const compensation = { src: undo, isOnFailure: compensateOnFailure === true };
  return {
    step: { ...step, compensate: undoAll, compensateOnFailure: true as const },
    logic: mergeForEachLogic(logic, {
      // A compensation's items come from the step's stored calls, so the engine never calls the `undoAll` service.
      services: { [undo]: compensate as unknown as Service, [undoAll]: async () => [] },
      retries: compensateRetry === undefined ? {} : { [undo]: compensateRetry },
      timeouts: compensateTimeoutMs === undefined ? {} : { [undo]: compensateTimeoutMs },
      itemGroups: {
        [step.invoke]: { ...group, compensation },
        [undoAll]: {
          src: undo,
          concurrency,
          undoes: { step: name, isOnFailure: compensation.isOnFailure },
        },
      },
    }),
  };
}

/** Whether a step's compensation is that of a `forEach`. */
export function compensatesItems(step: {
  readonly name: string;
  readonly compensate: string;
}): boolean {
  return step.compensate === groupSrcOf(`compensate_${step.name}`);
}

/** Add the logic of a `forEach` to other logic. */
export function mergeForEachLogic<Logic extends MachineLogic>(
  logic: Logic,
  added: ForEachLogic,
): Logic & ForEachLogic {
  return {
    ...logic,
    services: { ...logic.services, ...added.services },
    retries: { ...logic.retries, ...added.retries },
    timeouts: { ...logic.timeouts, ...added.timeouts },
    itemGroups: { ...logic.itemGroups, ...added.itemGroups },
  };
}

function selectItems(step: string, items: AnyForEachOptions["items"]): Service {
  return async ({ context }) => {
    const selected: unknown = unawaited(items({ context: context as never }));
    if (Array.isArray(selected)) return selected as JsonValue;
    const message = `the items of step '${step}' must be an array, got ${kindOf(selected)}`;
    throw Object.assign(new TypeError(message), { code: "INVALID_ITEMS", outcomeUnknown: false });
  };
}

function kindOf(value: unknown): string {
  if (value === null || value === undefined) return String(value);
  if (!isPromise(value)) return typeof value === "object" ? "an object" : `a ${typeof value}`;
  return "a promise; load the items in an earlier step";
}

function checkFunction(step: string, option: string, value: unknown): void {
  if (typeof value === "function") return;
  throw new InvalidSagaError(`${option} of step '${step}' must be a function, got ${typeof value}`);
}
