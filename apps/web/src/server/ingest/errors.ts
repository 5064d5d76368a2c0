import { SagascopeError } from "@sagascope/core/errors";

/** An ingest request was refused, and none of its events were stored. */
export class IngestRefusedError extends SagascopeError {
  readonly code = "INGEST_REFUSED";
  readonly fault = "caller";
  readonly status: number;
  /** The invalid attribute, header or part of the request. */
  readonly field: string | undefined;
  /** The event's zero-based index in its batch. */
  readonly index: number | undefined;

  constructor(
    status: number,
    problem: string,
    place: { readonly field?: string; readonly index?: number } = {},
  ) {
    super(problem);
    this.status = status;
    this.field = place.field;
    this.index = place.index;
  }
}
