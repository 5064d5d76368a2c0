// Argument types for the machines' actions and guards.
import type { JsonObject } from "sagascope";

/** The arguments of an action or guard that handles an external event. The event's data is in `event.payload`. */
export interface Heard<Data> {
  readonly context: JsonObject;
  readonly event: { readonly type: string; readonly payload: Data };
}

/** The arguments of an action or guard that handles a service's result. The result is in `event.output`. */
export interface Answered<Output> {
  readonly context: JsonObject;
  readonly event: { readonly type: string; readonly output: Output };
}
