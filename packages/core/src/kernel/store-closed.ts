import { StoreUnavailableError } from "./errors.ts";

/** This process closed its connections to the store, so retrying is pointless. */
export class StoreClosedError extends StoreUnavailableError {}
