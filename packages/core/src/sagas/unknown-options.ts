import { refuseMistake } from "../kernel/mistakes.ts";
import { describeUnknownOption } from "../kernel/unknown-options.ts";
import { InvalidSagaError } from "./errors.ts";

/** @throws {InvalidSagaError} if an option is unknown */
export function refuseUnknownOptions(
  owner: string,
  options: object,
  known: readonly string[],
): void {
  const problem = describeUnknownOption(options, known);
  if (problem !== undefined) refuseMistake(new InvalidSagaError(`${owner} ${problem}`));
}
