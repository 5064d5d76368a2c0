import type { Answer } from "./operations.ts";

/** The requests and outcome of one operation with one idempotency key. */
export interface Call {
  readonly operation: string;
  readonly key: string;
  readonly order: string;
  readonly firstMs: number;
  requests: number;
  lastStatus: number;
  /** The response, set once the work has been done. Every repeated request gets the same response. */
  answer?: Answer;
  /** Whether a gateway has lost that response. */
  isAnswerLost?: boolean;
}

/**
 * A call as `GET /calls` reports it. `carriedOut` counts how often the work was done (at most once); `requests` also
 * counts repeats.
 */
export interface CallRecord {
  readonly operation: string;
  readonly key: string;
  readonly order: string;
  readonly requests: number;
  readonly carriedOut: number;
  readonly lastStatus: number;
}

/** Records calls by idempotency key. */
export interface CallLog {
  /** Count a request for this key, and return its call, which is created if necessary. */
  count(operation: string, key: string, order: string, nowMs: number): Call;
  find(operation: string, key: string): Call | undefined;
  /** The calls so far, oldest first, optionally filtered by order. */
  list(order?: string): readonly CallRecord[];
}

/** The maximum number of calls kept. The oldest are evicted, because a demo may run for weeks. */
const CALLS_MAX = 100_000;

export function createCallLog(): CallLog {
  const calls = new Map<string, Call>();

  return {
    count(operation, key, order, nowMs) {
      const id = `${operation} ${key}`;
      const call = calls.get(id) ?? newCall(operation, key, order, nowMs);
      call.requests += 1;
      calls.set(id, call);
      evictOldest(calls);
      return call;
    },
    find: (operation, key) => calls.get(`${operation} ${key}`),
    list(order) {
      const all = [...calls.values()];
      return all.filter((call) => order === undefined || call.order === order).map(toRecord);
    },
  };
}

function newCall(operation: string, key: string, order: string, firstMs: number): Call {
  return { operation, key, order, firstMs, requests: 0, lastStatus: 0 };
}

function evictOldest(calls: Map<string, Call>): void {
  for (const oldest of calls.keys()) {
    if (calls.size <= CALLS_MAX) return;
    calls.delete(oldest);
  }
}

function toRecord({ operation, key, order, requests, lastStatus, answer }: Call): CallRecord {
  return { operation, key, order, requests, carriedOut: answer === undefined ? 0 : 1, lastStatus };
}
