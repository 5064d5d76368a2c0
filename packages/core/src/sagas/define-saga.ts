import { isJsonObject } from "../kernel/json.ts";
import type {
  BuilderOfSchema,
  OptionsWithSchema,
  SagaBuilder,
  SagaOptions,
} from "./builder-types.ts";
import { DEFAULT_RETRY } from "./retry-policy.ts";
import { builderWithRules } from "./saga-builder.ts";
import type { SagaEvent } from "./saga-types.ts";
import type { StepDefaults } from "./step-defaults.ts";
import type { IfNotJson, Loaded } from "./stored-types.ts";

const OPTIONS: SagaOptions<unknown, never> = {
  unrecognizedErrors: "unknown",
  pauseOn: "programming-error",
  publishResults: [],
};

const DEFAULTS: StepDefaults = {
  retry: DEFAULT_RETRY,
  compensateRetry: DEFAULT_RETRY,
  pauseOn: "retryable-error",
};

type AnyEvent = { readonly type: string; readonly [field: string]: unknown };

/**
 * Start declaring a saga: services are called in sequence and, on failure, compensated in reverse order.
 *
 * Calls and compensations are retried for ten minutes, with 30 seconds per attempt. A call that throws `NonRetryableError`
 * fails the saga, which then compensates. During an outage, calls wait until their service answers again. Any other failure,
 * such as a bug, pauses the saga. Your `defaults` are merged with these by key. A cancellation ends a paused step without
 * sending it again. The end event carries only the results that `publishResults` names.
 *
 * @typeParam Schema - the type of the `input` schema, which gives the input its type; needed only to declare `Event`
 * @param name - the machine id, which also prefixes the event types that the saga publishes
 * @throws {InvalidSagaError} if the name is not an identifier, or an option is invalid
 */
export function defineSaga<Schema, Event extends SagaEvent = AnyEvent>(
  name: string,
  options: OptionsWithSchema<Schema>,
): BuilderOfSchema<Schema, Event, "declared">;
/**
 * Start declaring a saga: services are called in sequence and, on failure, compensated in reverse order.
 *
 * Calls and compensations are retried for ten minutes, with 30 seconds per attempt. A call that throws `NonRetryableError`
 * fails the saga, which then compensates. During an outage, calls wait until their service answers again. Any other failure,
 * such as a bug, pauses the saga. Your `defaults` are merged with these by key. A cancellation ends a paused step without
 * sending it again. The end event carries only the results that `publishResults` names.
 *
 * @typeParam Input - the data that starts the saga, if JSON changes its type: steps read a `Date` as a string
 * @typeParam Event - the events that the saga waits for, with their payload fields next to `type`
 * @param name - the machine id, which also prefixes the event types that the saga publishes
 * @throws {InvalidSagaError} if the name is not an identifier, or an option is invalid
 */
export function defineSaga<Input, Event extends SagaEvent = AnyEvent>(
  name: IfNotJson<Input, string>,
  options?: SagaOptions<NoInfer<Input>, NoInfer<Input>>,
): SagaBuilder<Loaded<Input>, Event, unknown, Input, Record<never, never>, "declared">;
/**
 * Start declaring a saga: services are called in sequence and, on failure, compensated in reverse order.
 *
 * Calls and compensations are retried for ten minutes, with 30 seconds per attempt. A call that throws `NonRetryableError`
 * fails the saga, which then compensates. During an outage, calls wait until their service answers again. Any other failure,
 * such as a bug, pauses the saga. Your `defaults` are merged with these by key. A cancellation ends a paused step without
 * sending it again. The end event carries only the results that `publishResults` names.
 *
 * @typeParam Input - the data that starts the saga
 * @typeParam Event - the events that the saga waits for, with their payload fields next to `type`
 * @param name - the machine id, which also prefixes the event types that the saga publishes
 * @throws {InvalidSagaError} if the name is not an identifier, or an option is invalid
 */
export function defineSaga<Input = unknown, Event extends SagaEvent = AnyEvent>(
  name: string,
  options?: SagaOptions<NoInfer<Input>, NoInfer<Input>>,
): SagaBuilder<Input, Event, unknown, Input, Record<never, never>, "declared">;
export function defineSaga(name: string, options: SagaOptions<unknown, never> = {}): unknown {
  const { defaults = {} } = options;
  const all = {
    ...merged(OPTIONS, options),
    // `sagaBuilder` refuses anything but an object.
    defaults: isJsonObject(defaults) ? merged(DEFAULTS, defaults) : defaults,
  };
  return builderWithRules(name, all, { endsDeadCalls: true });
}

/** An option that is `undefined` counts as absent, so that it cannot remove a safe default. */
function merged<Options extends object>(base: Options, own: Options): Options {
  const given = Object.entries(own).filter(([, value]) => value !== undefined);
  return { ...base, ...Object.fromEntries(given) };
}
