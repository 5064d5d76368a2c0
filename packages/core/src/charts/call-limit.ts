/** At most `limit` attempts in any `perMs` milliseconds. */
export interface CallRate {
  /** The maximum number of attempts that start in one window. Required. */
  readonly limit: number;
  /** The window's length in milliseconds. Required. */
  readonly perMs: number;
}

/**
 * Limits on the calls of a step or compensation, across all instances and workers.
 *
 * @typeParam Call - what the key function receives
 */
export interface CallLimit<Call = { readonly subject: string }> {
  /** Steps, compensations and machines of a project that use the same name share one limit, incident and pause. A name needs none of the other fields. Default: not shared. */
  readonly name?: string;
  /** Maximum concurrent calls; further calls wait, oldest first. Default: no limit. */
  readonly concurrency?: number;
  /** Maximum attempts started per time window. Default: no limit. */
  readonly rate?: CallRate;
  /** Limits for each key, such as a tenant. `key` must be synchronous and pure. Default: none. */
  readonly perKey?: {
    /** Computes a call's key. Must be synchronous and pure. Required. */
    readonly key: (call: Call) => string | number;
    /** Maximum concurrent calls per key. Default: no limit. */
    readonly concurrency?: number;
    /** Maximum attempts started per key and time window. Default: no limit. */
    readonly rate?: CallRate;
  };
}
