import { SagascopeError } from "../../kernel/errors.ts";

/** The response status: malformed, too large, or unsupported content type. */
export type RefusalStatus = 400 | 413 | 415;

export interface RefusalDetails extends ErrorOptions {
  /** The header, attribute or part of the request that is at fault: `ce-id`, `subject`, `content-type`, `body`. */
  readonly field: string;
  /** The event's zero-based index in its batch. */
  readonly index?: number;
}

/** An HTTP request does not contain valid CloudEvents. None of its events were accepted. */
export class HttpEventRefusedError extends SagascopeError {
  readonly code = "HTTP_EVENT_REFUSED";
  readonly fault = "caller";
  /** The HTTP status to respond with. */
  readonly status: RefusalStatus;
  readonly field: string;
  readonly index: number | undefined;

  constructor(status: RefusalStatus, problem: string, details: RefusalDetails) {
    const place = details.index === undefined ? "" : `event ${details.index} of the batch: `;
    super(`${place}${problem}`, { cause: details.cause });
    this.status = status;
    this.field = details.field;
    this.index = details.index;
  }
}
