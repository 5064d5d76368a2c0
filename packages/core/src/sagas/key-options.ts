import { childOf } from "../charts/child-mark.ts";
import type { KeyPolicy, LookupResult } from "../charts/logic.ts";
import { InvalidSagaError } from "./errors.ts";
import { type PendingOptions, pendingPoliciesOf } from "./pending-options.ts";
import { COMPENSATION_PREFIX } from "./saga-names.ts";

/** How long the providers of a step and of its compensation keep idempotency keys. */
export interface KeyLifetimes {
  /**
   * How long the provider keeps an idempotency key, in milliseconds, or `Infinity`. After that time, a key that may have
   * taken effect is sent again only if `lookup` or an operator finds that it has not. Default: none, so keys are
   * always sent again, and a dry run warns after 24 hours.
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
  Partial<
    Record<
      "invoke" | "compensate" | "lookup" | "compensateLookup" | "keyPerAttempt" | "readOnly",
      unknown
    >
  >;

/** @throws {InvalidSagaError} unless the lifetime is absent, a positive integer or `Infinity` */
export function checkLifetime(option: string, lifetimeMs: unknown): void {
  const isWhole = Number.isInteger(lifetimeMs) || lifetimeMs === Infinity;
  if (lifetimeMs === undefined || (isWhole && Number(lifetimeMs) > 0)) return;
  const given = typeof lifetimeMs === "string" ? `'${lifetimeMs}'` : String(lifetimeMs);
  throw new InvalidSagaError(`${option} must be a positive integer or Infinity, got ${given}`);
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
  if (readOnly || childOf(invoke) !== undefined) return {};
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
  return Object.fromEntries(
    calls.flatMap(([code, id, lifetimeMs, lookup, pending]) =>
      code && (lifetimeMs ?? lookup) ? [[id, { lifetimeMs, lookup, pending } as KeyPolicy]] : [],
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
