/**
 * What an error says about the effect of its call:
 * - `unknown`: it may have taken effect.
 * - `refused`: the service decided against it.
 * - `inconclusive`: the last request had no effect, but the client may have sent an earlier one that we cannot see.
 * - `assumed`: nothing.
 */
export type ErrorOutcome = "unknown" | "refused" | "inconclusive" | "assumed";

/**
 * What one error in a chain of causes shows. Two signals keep a wrapper from declaring a definite refusal:
 * - `doubtful`, otherwise `assumed`: there may have been an earlier request.
 * - `key-used`, otherwise `unknown`: the service has processed an earlier request with this key.
 */
export type Signal = ErrorOutcome | "doubtful" | "key-used";

/** A thrown object. Libraries are recognised by their errors' fields, so that none has to be imported. */
export type Failure = Readonly<Record<string, unknown>>;

/** The value at a path of properties, if there is one. */
export function fieldAt(value: unknown, ...path: readonly string[]): unknown {
  return path.reduce((parent, key) => (parent as Failure | null | undefined)?.[key], value);
}

/** Whether a field is a text that matches one of the patterns. */
export function matches(field: unknown, ...patterns: readonly RegExp[]): boolean {
  return typeof field === "string" && patterns.some((pattern) => pattern.test(field));
}

/** Tests the class name too, because many libraries leave `name` as "Error" in their error classes. */
export function isNamed(failure: Failure, ...patterns: readonly RegExp[]): boolean {
  return [failure.name, failure.constructor?.name].some((name) => matches(name, ...patterns));
}

/** The errors that this one wraps. Sequelize and Prisma have their own fields for the driver's error. */
export function causesOf(failure: Failure): readonly unknown[] {
  const { name, errors, cause, original } = failure;
  if (name === "AggregateError" && Array.isArray(errors)) return [cause, ...errors];
  return [cause ?? original ?? fieldAt(failure, "meta", "driverAdapterError")];
}

/** Limits a walk through causes, which a getter could generate without end. */
const CHAIN_MAX = 100;

/**
 * An error and its causes, outermost first and each once.
 *
 * @param isFinal - whether to stop at an error and omit its causes
 */
export function chainOf(error: unknown, isFinal?: (failure: Failure) => boolean): Failure[] {
  const chain = new Set<Failure>();
  const add = (one: unknown): void => {
    if (typeof one === "object" && one !== null && chain.size < CHAIN_MAX)
      chain.add(one as Failure);
  };
  add(error);
  for (const failure of chain) if (!isFinal?.(failure)) causesOf(failure).forEach(add);
  return [...chain];
}
