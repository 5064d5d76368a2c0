/** Whether a failed call may have taken effect, is known to have had none, or is only assumed to have had none. */
export type ErrorOutcome = "unknown" | "refused" | "assumed";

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
