import { isReservedEventName } from "../envelope/event-names.ts";
import type { JsonObject } from "../kernel/json.ts";
import type { ContinueOn } from "./continue-on.ts";
import { type PauseOn, pauseTestOf } from "./error-policies.ts";
import { InvalidSagaError } from "./errors.ts";
import { RetryPolicy } from "./retry-policy.ts";
import { ATTEMPT_PREFIX } from "./saga-names.ts";
import type { Tolerance } from "./tolerance.ts";

/** A step's service and its compensation. */
export interface SagaStepOptions {
  /** Name of the service that performs the step. Required. */
  readonly invoke: string;
  /**
   * Name of the service that compensates this step when a later step fails permanently, or `false` if its effect may
   * stay. Default: none, so a saga that then fails has the status Effect remains.
   */
  readonly compensate?: string | false | null;
  /**
   * Declares that the step changes nothing, so that its outcome never needs an operator. A step with neither this nor
   * `compensate` is irreversible. Default: `false`.
   */
  readonly readOnly?: boolean;
  /**
   * An attempt fails with an unknown outcome after this many milliseconds. The call may run at least this long, unless
   * the machine's `services` set a shorter timeout. Default: 30,000.
   */
  readonly timeoutMs?: number;
  /**
   * Retry policy for the step. When its attempts are exhausted, the saga pauses or compensates, as `pauseOn` says. The
   * attempts share one idempotency key. Default: ten minutes of exponential backoff with `defineSaga`, and one attempt
   * (five after the pivot) with `sagaBuilder`.
   */
  readonly retry?: RetryPolicy;
  /**
   * Give each attempt its own idempotency key, for a service that answers a repeated key with the same failure. A step that
   * can pause cannot have it, which rules out every step of `defineSaga`. Default: `false`.
   */
  readonly keyPerAttempt?: boolean;
  /**
   * Retry policy for the compensation. When its attempts are exhausted, the saga ends in `compensationFailed`. The
   * engine applies the policy without changing the chart, and resets the attempts whenever the instance is resumed. The
   * machine's `services` setting takes precedence. Default: ten minutes of exponential backoff with `defineSaga`, and one
   * attempt with `sagaBuilder`.
   */
  readonly compensateRetry?: RetryPolicy;
  /**
   * The timeout of each compensation attempt in milliseconds; default 30,000. The machine's `services` setting takes
   * precedence.
   */
  readonly compensateTimeoutMs?: number;
  /**
   * Makes the step the point of no return. Once it has succeeded, the saga never compensates: later steps are retried
   * and then pause, and a cancellation is too late. If the pivot's own outcome is unknown, the saga pauses.
   * Default: `false`.
   */
  readonly pivot?: boolean;
  /**
   * The errors that pause the saga at this step with a dead letter, instead of compensating. The saga's own `pauseOn` applies
   * too. Default: `retryable-error` with `defineSaga`, and none with `sagaBuilder`, `tolerate` or `continueOn: "any-error"`.
   */
  readonly pauseOn?: PauseOn;
}

/** One declared step. */
export interface SagaStep {
  readonly name: string;
  readonly invoke: string;
  readonly compensate?: string;
  readonly timeoutMs?: number;
  readonly retry?: RetryPolicy;
  readonly keyPerAttempt?: true;
  readonly readOnly?: true;
  /** Set by `compensate: false`. */
  readonly mayRemain?: true;
  readonly compensateRetry?: RetryPolicy;
  readonly compensateTimeoutMs?: number;
  readonly pivot?: true;
  readonly pauseOn?: (error: unknown) => boolean;
  /** The id of the saga that the step, or each of its items, runs. */
  readonly child?: string;
  readonly tolerate?: Tolerance;
  readonly continueOn?: ContinueOn;
  readonly rounds?: number;
  /** For a `between.notify`: the name of the step that has the rounds. */
  readonly betweenRoundsOf?: string;
}

/** The facts of a step that its builder has derived from its options. */
export type DerivedFacts = Pick<SagaStep, "child" | "tolerate" | "betweenRoundsOf">;

/** The compensation of a step or wait. */
export type Compensation = Pick<
  SagaStep,
  "name" | "compensate" | "compensateRetry" | "compensateTimeoutMs"
> & { readonly compensateOnFailure?: true };

/** The options that declare a {@link Compensation}. */
export type CompensationOptions = Pick<
  SagaStepOptions,
  "compensate" | "compensateRetry" | "compensateTimeoutMs"
> & { readonly compensateOnFailure?: boolean };

/** Where a stage leads. A stage after the pivot cannot fail. */
export interface Targets {
  readonly succeeded: string;
  readonly failed: string | undefined;
  /** Set for a step with `rounds`: where it goes when a round has ended that is not its last. */
  readonly again?: string | undefined;
}

const IDENTIFIER = /^[\p{ID_Start}_][\p{ID_Continue}]*$/u;

/**
 * @throws {InvalidSagaError} unless the name is an identifier, which is valid in state names, context fields and event
 *   types
 */
export function checkIdentifier(kind: string, name: unknown): void {
  if (typeof name !== "string" || !IDENTIFIER.test(name)) {
    throw new InvalidSagaError(`${kind} name ${quoted(name)} must be an identifier`);
  }
}

/** @throws {InvalidSagaError} if the value is blank or not a string */
export function checkText(kind: string, text: unknown): void {
  if (typeof text !== "string" || text.trim() === "") {
    throw new InvalidSagaError(`${kind} must be a non-empty string, got ${quoted(text)}`);
  }
}

/** @throws {InvalidSagaError} if the name is blank or reserved, or contains whitespace or a wildcard */
export function checkEventName(option: string, name: unknown): void {
  checkText(option, name);
  const text = String(name);
  if (/[*\s]/.test(text)) {
    throw new InvalidSagaError(`${option} ${quoted(text)} must be a plain event name`);
  }
  if (isReservedEventName(text)) {
    throw new InvalidSagaError(`${option} ${quoted(text)} is reserved for the engine`);
  }
}

/**
 * Validate a step, including conflicts with earlier steps.
 *
 * @throws {InvalidSagaError} naming the invalid option
 */
export function declareStep(
  name: string,
  options: SagaStepOptions & CompensationOptions & Pick<SagaStep, "continueOn" | "rounds">,
  before: readonly SagaStep[],
  { child, tolerate, betweenRoundsOf }: DerivedFacts = {},
): SagaStep {
  checkIdentifier("step", name);
  const { invoke, timeoutMs, retry, keyPerAttempt, pivot, continueOn, rounds } = options;
  const pauseOn = pauseTestOf(`pauseOn of step '${name}'`, options.pauseOn);
  checkFlag("pivot", pivot);
  checkText("invoke", invoke);
  checkTimeout(timeoutMs);
  checkPolicy("retry", retry);
  checkFlag("keyPerAttempt", keyPerAttempt);
  const step = Object.freeze({
    ...declareCompensation(name, options),
    ...declareEffect(name, options),
    invoke,
    ...(timeoutMs === undefined ? {} : { timeoutMs }),
    ...(retry === undefined ? {} : { retry }),
    ...(keyPerAttempt ? { keyPerAttempt } : {}),
    ...(pivot && { pivot }),
    ...(pauseOn && { pauseOn }),
    ...(child && { child }),
    ...(tolerate && { tolerate }),
    ...(continueOn && { continueOn }),
    ...(rounds && { rounds }),
    ...(betweenRoundsOf && { betweenRoundsOf }),
  });
  checkCollisions(step, before);
  return step;
}

/**
 * What a step declares in place of a compensation.
 *
 * @throws {InvalidSagaError} if `readOnly` is not a boolean, or the step also has a compensation
 */
export function declareEffect(
  name: string,
  { readOnly, compensate }: { readonly readOnly?: boolean; readonly compensate?: unknown },
): Pick<SagaStep, "readOnly" | "mayRemain"> {
  checkFlag("readOnly", readOnly);
  if (!readOnly) return compensate === false ? { mayRemain: true } : {};
  if (!isCompensation(compensate)) return { readOnly };
  throw new InvalidSagaError(`step '${name}' is readOnly, so it cannot have a compensate`);
}

/** Whether the option `compensate` gives a compensation. It has not been validated. */
export function isCompensation<Given>(
  compensate: Given,
): compensate is Exclude<Given, false | null | undefined> {
  return compensate !== undefined && compensate !== null && compensate !== false;
}

/** @throws {InvalidSagaError} if an option is invalid, or needs a `compensate` that is missing */
export function declareCompensation(name: string, options: CompensationOptions): Compensation {
  const { compensate, compensateRetry, compensateTimeoutMs, compensateOnFailure } = options;
  checkPolicy("compensateRetry", compensateRetry);
  checkTimeout(compensateTimeoutMs, "compensateTimeoutMs");
  checkFlag("compensateOnFailure", compensateOnFailure);
  const settings = {
    ...(compensateRetry === undefined ? {} : { compensateRetry }),
    ...(compensateTimeoutMs === undefined ? {} : { compensateTimeoutMs }),
    ...(compensateOnFailure ? { compensateOnFailure } : {}),
  };
  if (isCompensation(compensate)) {
    checkText("compensate", compensate);
    return { name, compensate, ...settings };
  }
  const [orphan] = Object.keys(settings);
  if (orphan === undefined) return { name };
  throw new InvalidSagaError(`step '${name}' has a ${orphan}, but no compensate`);
}

/** @throws {InvalidSagaError} if two steps share a compensation service but not its policies, which are set per service */
export function checkSharedCompensation(step: Compensation, before: readonly Compensation[]): void {
  for (const other of before.filter(({ compensate }) => compensate === step.compensate)) {
    const option = (["compensateRetry", "compensateTimeoutMs"] as const).find(
      (name) => step[name] !== other[name],
    );
    if (option === undefined) continue;
    throw new InvalidSagaError(
      `steps '${other.name}' and '${step.name}' both compensate with '${step.compensate}': give both the same ${option}`,
    );
  }
}

/** @throws {InvalidSagaError} unless the timeout is absent or a positive integer */
export function checkTimeout(timeoutMs: number | undefined, option = "timeoutMs"): void {
  if (timeoutMs === undefined || (Number.isInteger(timeoutMs) && timeoutMs > 0)) return;
  throw new InvalidSagaError(`${option} must be a positive integer, got ${quoted(timeoutMs)}`);
}

/** @throws {InvalidSagaError} unless the option is absent or a boolean */
export function checkFlag(option: string, flag: unknown): void {
  if (flag === undefined || typeof flag === "boolean") return;
  throw new InvalidSagaError(`${option} must be true or false, got ${quoted(flag)}`);
}

/** @throws {InvalidSagaError} unless the option is absent or a `RetryPolicy` */
export function checkPolicy(option: string, policy: unknown): void {
  if (policy === undefined || policy instanceof RetryPolicy) return;
  throw new InvalidSagaError(`${option} must be a RetryPolicy; write new RetryPolicy({ … })`);
}

/**
 * Check that a step's generated names do not collide with those of earlier steps. Each step uses a state name, and a
 * step with `retry` also uses a second state name and a prefix for its logic.
 */
function checkCollisions(step: SagaStep, before: readonly SagaStep[]): void {
  for (const other of before) {
    if (other.name === step.name) throw new InvalidSagaError(`duplicate step '${step.name}'`);
    for (const [one, two] of [
      [step, other],
      [other, step],
    ] as const) {
      if (two.retry !== undefined && one.name === retryingState(two)) {
        throw new InvalidSagaError(
          `step '${one.name}' collides with the retry state of step '${two.name}'`,
        );
      }
    }
    const haveRetry = step.retry !== undefined && other.retry !== undefined;
    if (haveRetry && retryPrefix(step) === retryPrefix(other)) {
      throw new InvalidSagaError(
        `steps '${other.name}' and '${step.name}' collide: both retry as '${retryPrefix(step)}'`,
      );
    }
  }
}

/** The name of a step's backoff state. */
export function retryingState({ name }: SagaStep): string {
  return `${name}Retrying`;
}

/** The name prefix of a step's retry logic: `reserve_stock` gives `reserveStockRetry`. */
export function retryPrefix({ name }: Pick<SagaStep, "name">): string {
  const [first = "", ...rest] = name.split("_");
  const words = rest.map((word) => word.charAt(0).toUpperCase() + word.slice(1));
  return `${[first, ...words].join("")}Retry`;
}

/** A saga's context without the fields in which its retry policies count attempts. */
export function withoutAttemptFields(context: JsonObject): JsonObject {
  return Object.fromEntries(
    Object.entries(context).filter(([key]) => !key.startsWith(ATTEMPT_PREFIX)),
  );
}

function quoted(value: unknown): string {
  return typeof value === "string" ? `'${value}'` : String(value);
}
