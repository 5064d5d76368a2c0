import { SagascopeError } from "../kernel/errors.ts";

/** A project's definition is invalid. `field` is the path of the invalid setting. */
export class InvalidProjectError extends SagascopeError {
  readonly code = "INVALID_PROJECT";
  readonly fault = "caller";
  readonly field: string;
  /** What is wrong with the setting. */
  readonly problem: string;

  constructor(field: string, problem: string) {
    super(`project: ${field} ${problem}`);
    this.field = field;
    this.problem = problem;
  }
}
