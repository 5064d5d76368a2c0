import { SagascopeError } from "../kernel/errors.ts";

/** A text is not a usable AsyncAPI document. `field` is the path of the problem, or empty for the whole document. */
export class InvalidDocumentError extends SagascopeError {
  readonly code = "INVALID_DOCUMENT";
  readonly fault = "caller";
  readonly field: string;

  constructor(field: string, problem: string, options?: ErrorOptions) {
    super(field === "" ? `the document ${problem}` : `the document: ${field} ${problem}`, options);
    this.field = field;
  }
}
