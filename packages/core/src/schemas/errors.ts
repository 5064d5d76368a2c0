import { SagascopeError } from "../kernel/errors.ts";

/** A data schema is invalid. `field` is the path within the schema, empty for the root. */
export class InvalidSchemaError extends SagascopeError {
  readonly code = "INVALID_SCHEMA";
  readonly fault = "caller";
  readonly field: string;
  readonly problem: string;

  constructor(field: string, problem: string, options?: ErrorOptions) {
    super(field === "" ? `schema ${problem}` : `schema: ${field} ${problem}`, options);
    this.field = field;
    this.problem = problem;
  }
}

/** An envelope's data does not match its declared schema. `field` is the path within the data. */
export class DataMismatchError extends SagascopeError {
  readonly code = "DATA_MISMATCH";
  readonly fault = "message";
  readonly field: string;

  constructor(type: string, field: string, problem: string) {
    super(`data of '${type}' does not fit its schema: ${field} ${problem}`);
    this.field = field;
  }
}
