import { childOf } from "../charts/child-mark.ts";
import type { KeyPolicy, LookupResult } from "../charts/logic.ts";
import { refuseMistake } from "../kernel/mistakes.ts";
import { InvalidSagaError } from "./errors.ts";
import {
  describeOutlasting,
  findLifetimeProblem,
  outlastsDefaultLifetime,
} from "./key-lifetime.ts";
import { type PendingOptions, pendingPoliciesOf } from "./pending-options.ts";
import { RetryPolicy } from "./retry-policy.ts";
import { COMPENSATION_PREFIX } from "./saga-names.ts";

/** How long the providers of a step and of its compensation keep idempotency keys. */
export interface KeyLifetimes {
  /**
   * How long the provider keeps an idempotency key, in milliseconds, or `Infinity`. After that time, a key that may have
   * taken effect is sent again only if `lookup` or an operator finds that it has not. Retries that can outlast
   * the default need this option or a `lookup`. Default: 23 hours, and unlimited for a `readOnly` step.
   */
  readonly keyLifetimeMs?: number;
  /** How long the compensation's provider keeps an idempotency key. Default: `keyLifetimeMs`. */
  readonly compensateKeyLifetimeMs?: number;
}

/** The options with which the engine asks a provider about an idempotency key. */
export interface Lookups<Call, Result, CompensationCall> extends PendingOptions<Call> {
  /**
   * Ask the provider what became of the step's idempotency key. It must change nothing. The engine calls it after an
   * attempt that may have taken effect, and before it sends such a key again. It has the step's timeout. Default: none.
   */
  readonly lookup?: (call: Call) => Promise<LookupResult<Result>>;
  /** Ask the provider what became of the compensation's idempotency key. It receives the arguments of `compensate`. Default: none. */
  readonly compensateLookup?: (call: CompensationCall) => Promise<LookupResult<unknown>>;
}

/** The options of a step that {@link keyPoliciesOf} reads. They have not been validated. */
type KeyOptions = KeyLifetimes &
  PendingOptions<never> &
  Partial<Record<"retry" | "timeoutMs" | "compensateRetry" | "compensateTimeoutMs", unknown>> &
  Partial<
    Record<
      "invoke" | "compensate" | "lookup" | "compensateLookup" | "keyPerAttempt" | "readOnly",
      unknown
    >
  >;

/** @throws {InvalidSagaError} unless the lifetime is absent, a positive integer or `Infinity` */
export function checkLifetime(option: string, lifetimeMs: unknown): void {
  const problem = findLifetimeProblem(lifetimeMs);
  if (problem !== undefined) throw new InvalidSagaError(`${option} ${problem}`);
}

/**
 * The policies of a step and of its compensation, by the id of their call.
 *
 * @param options - with the saga's defaults applied
 * @throws {InvalidSagaError} if an option is invalid, or does not fit the step
 */
export function keyPoliciesOf(
  step: string,
  options: KeyOptions,
  defaults: KeyLifetimes,
): Readonly<Record<string, KeyPolicy>> {
  checkKeyOptions(step, options);
  const later = pendingPoliciesOf(step, options);
  const { invoke, compensate, keyLifetimeMs, compensateKeyLifetimeMs, readOnly } = options;
  if (childOf(invoke) !== undefined) return {};
  // The chart of a running instance may be older than this declaration.
  if (readOnly) return { [step]: { lifetimeMs: Infinity } };
  const inherited = keyLifetimeMs ?? defaults.keyLifetimeMs;
  const calls = [
    [invoke, step, keyLifetimeMs, options.lookup, later.invoke],
    [
      compensate,
      COMPENSATION_PREFIX + step,
      compensateKeyLifetimeMs ?? inherited,
      options.compensateLookup,
      later.compensate,
    ],
  ] as const;
  const policies = Object.fromEntries(
    calls.flatMap(([code, id, lifetimeMs, lookup, pending]) =>
      code && (lifetimeMs ?? lookup) ? [[id, { lifetimeMs, lookup, pending } as KeyPolicy]] : [],
    ),
  );
  checkRetries(step, options, policies);
  return policies;
}

/** A retry after the default lifetime would stop for an operator, which its author cannot have meant. */
function checkRetries(
  step: string,
  options: KeyOptions,
  policies: Readonly<Record<string, KeyPolicy>>,
): void {
  const outlasts = (id: string, retry: unknown, timeoutMs: unknown): boolean =>
    !Object.hasOwn(policies, id) &&
    retry instanceof RetryPolicy &&
    outlastsDefaultLifetime(retry, typeof timeoutMs === "number" ? timeoutMs : undefined);
  if (options.invoke && !options.keyPerAttempt && outlasts(step, options.retry, options.timeoutMs))
    refuseMistake(
      new InvalidSagaError(`step '${step}' ${describeOutlasting("keyLifetimeMs", "add a lookup")}`),
    );
  const { compensate, compensateRetry, compensateTimeoutMs } = options;
  if (compensate && outlasts(COMPENSATION_PREFIX + step, compensateRetry, compensateTimeoutMs))
    refuseMistake(
      new InvalidSagaError(
        `the compensation of step '${step}' ${describeOutlasting("compensateKeyLifetimeMs", "add a compensateLookup")}`,
      ),
    );
}

function checkKeyOptions(step: string, options: KeyOptions): void {
  const refuse = (problem: string): never => {
    throw new InvalidSagaError(`step '${step}' ${problem}`);
  };
  for (const option of ["keyLifetimeMs", "compensateKeyLifetimeMs"] as const)
    checkLifetime(`${option} of step '${step}'`, options[option]);
  for (const option of ["lookup", "compensateLookup"] as const)
    if (options[option] !== undefined && typeof options[option] !== "function")
      refuse(`needs a function as ${option}, got ${typeof options[option]}`);
  for (const option of ["compensateKeyLifetimeMs", "compensateLookup"] as const)
    if (options[option] !== undefined && !options.compensate)
      refuse(`has a ${option}, but no compensate`);
  if (options.lookup === undefined) return;
  if (options.keyPerAttempt)
    refuse("cannot have both lookup and keyPerAttempt, because a lookup asks about one key");
  if (options.readOnly) refuse("is readOnly, so it has no effect for a lookup to find");
}
