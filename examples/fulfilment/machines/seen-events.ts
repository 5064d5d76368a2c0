// Argument types for the machines' actions and guards.
import type { JsonObject } from "@sagascope/core";

/** The arguments for an external event, whose data is in `event.payload`. */
export interface Heard<Data> {
  readonly context: JsonObject;
  readonly event: { readonly type: string; readonly payload: Data };
}

/** The arguments for a service's result, which is in `event.output`. */
export interface Answered<Output> {
  readonly context: JsonObject;
  readonly event: { readonly type: string; readonly output: Output };
}
