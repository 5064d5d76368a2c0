import { childOf } from "../charts/child-mark.ts";
import { isJsonObject } from "../kernel/json.ts";
import { pauseTestOf } from "./error-policies.ts";
import { InvalidSagaError } from "./errors.ts";
import { checkLifetime, type KeyLifetimes } from "./key-options.ts";
import { checkPolicy, checkTimeout, type SagaStepOptions } from "./saga-step.ts";
import type { StepLimits } from "./saga-types.ts";
import { defaultableOptionsOf } from "./step-options.ts";
import { refuseUnknownOptions } from "./unknown-options.ts";

/** The options that a saga sets for all of its service calls. */
export type StepDefaults<Input = never> = Pick<
  SagaStepOptions,
  "retry" | "timeoutMs" | "compensateRetry" | "compensateTimeoutMs" | "pauseOn"
> &
  KeyLifetimes &
  Pick<StepLimits<Input, unknown>, "limit">;

const OF_INVOKE = defaultableOptionsOf("invoke");
const OF_COMPENSATE = defaultableOptionsOf("compensate");
export const DEFAULTABLE_OPTIONS: readonly (keyof StepDefaults)[] = [
  ...OF_INVOKE,
  ...OF_COMPENSATE,
];

/** @throws {InvalidSagaError} if an option is unknown or invalid */
export function checkDefaults(defaults: StepDefaults): void {
  if (typeof defaults !== "object" || defaults === null)
    throw new InvalidSagaError("defaults must be an object, such as { timeoutMs: 10_000 }");
  refuseUnknownOptions("defaults", defaults, DEFAULTABLE_OPTIONS);
  checkPolicy("defaults.retry", defaults.retry);
  checkPolicy("defaults.compensateRetry", defaults.compensateRetry);
  pauseTestOf("defaults.pauseOn", defaults.pauseOn);
  if (defaults.limit !== undefined && !isJsonObject(defaults.limit))
    throw new InvalidSagaError("defaults.limit must be an object, such as { concurrency: 5 }");
  checkTimeout(defaults.timeoutMs, "defaults.timeoutMs");
  checkTimeout(defaults.compensateTimeoutMs, "defaults.compensateTimeoutMs");
  checkLifetime("defaults.keyLifetimeMs", defaults.keyLifetimeMs);
  checkLifetime("defaults.compensateKeyLifetimeMs", defaults.compensateKeyLifetimeMs);
}

/** A step's options, with the defaults for the calls that it makes. A child saga has its own. */
export function withDefaults<Options extends object>(
  options: Options,
  defaults: StepDefaults,
): Options {
  const given: StepDefaults &
    Partial<Record<"invoke" | "compensate" | "tolerate" | "continueOn", unknown>> = options;
  if (childOf(given.invoke) !== undefined) return options;
  // A pause would stop these steps at the very failures that they are declared to pass.
  const passesFailures = given.tolerate !== undefined || given.continueOn === "any-error";
  const ofInvoke = OF_INVOKE.filter((option) => option !== "pauseOn" || !passesFailures);
  const applied = [
    ...(given.invoke === undefined ? [] : ofInvoke),
    ...(given.compensate ? OF_COMPENSATE : []),
  ].filter((option) => given[option] === undefined && defaults[option] !== undefined);
  return { ...options, ...Object.fromEntries(applied.map((option) => [option, defaults[option]])) };
}
