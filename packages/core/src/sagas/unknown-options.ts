import { describeUnknownOptions } from "../kernel/unknown-options.ts";
import { InvalidSagaError } from "./errors.ts";
import { RetryPolicy, warningsOfPolicy } from "./retry-policy.ts";

/** Warnings for the unknown options of the retry policies among `options`. */
export function unknownPolicyOptionsOf(owner: string, options: object): string[] {
  return Object.entries(options).flatMap(([option, value]) =>
    value instanceof RetryPolicy
      ? warningsOfPolicy(value).map((text) => `in ${option} of ${owner}, ${text}`)
      : [],
  );
}

/** @throws {InvalidSagaError} if an option is unknown */
export function refuseUnknownOptions(
  owner: string,
  options: object,
  known: readonly string[],
): void {
  const [problem] = describeUnknownOptions(owner, options, known);
  if (problem !== undefined) throw new InvalidSagaError(problem);
}
