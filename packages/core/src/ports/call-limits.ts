import type { CallRate } from "../projects/project.ts";
import type { ServiceLimit } from "../projects/service-limits.ts";
import { queueRangeOf } from "../projects/service-limits.ts";

/**
 * The queue for calls that must start no further attempt, because their saga was cancelled or their `forEach` has
 * stopped. This queue belongs to no service, so an ordinary claim takes its calls without a permit, and the worker ends
 * them. An attempt in flight keeps its lease.
 */
export const WITHDRAWN_QUEUE = "withdrawn";

/**
 * The queue for large calls that have had to wait, so that a worker without memory for them can still claim small ones.
 * Like {@link WITHDRAWN_QUEUE}, it belongs to no service.
 */
export const LARGE_QUEUE = "large";

/** Whether a call's queue is that of a service's limit. */
export function isLimitQueue(queue = ""): boolean {
  return !["", WITHDRAWN_QUEUE, LARGE_QUEUE].includes(queue);
}

/** A leased call that its worker has not started. */
export interface DeferredCall {
  readonly id: string;
  readonly token: string;
  /** Whether it moves to the queue of large calls, unless it is in another queue. */
  readonly isLarge: boolean;
}

/** Whether a store has withdrawn this call; see {@link WITHDRAWN_QUEUE}. */
export function isWithdrawn(call: { readonly queue?: string }): boolean {
  return call.queue === WITHDRAWN_QUEUE;
}

/**
 * The state of an admitted attempt, as its worker reports it. `held`: the destination may not have received the request
 * yet. `sent`: the destination has received it, and the attempt is still in flight. A rate window counts an attempt
 * from its admission until `perMs` after it was `sent` or `ended`, so a delay between claim and request cannot make the
 * calls of two windows arrive together.
 */
export interface PermitReport {
  readonly id: string;
  readonly state: "held" | "sent" | "ended";
  /** Set if the permit ended without an attempt, so that no rate window needs to count it. */
  readonly isUnused?: true;
}

/** A leased call to be queued behind its service's limits. */
export interface QueuedCall {
  readonly id: string;
  readonly token: string;
  readonly queue: string;
  /** The ref of the timeout timer of the call's saga step. The timer is paused while the call is queued. */
  readonly timerRef?: string | undefined;
}

/** A service's limits as JSON. */
export interface DeclaredLimits {
  readonly concurrency?: number | undefined;
  readonly rate?: CallRate | undefined;
  readonly keyConcurrency?: number | undefined;
  readonly keyRate?: CallRate | undefined;
  /** For a named limit: its name, and the prefix of its queues, by which its calls are found. */
  readonly shared?: { readonly name: string; readonly queue: string };
}

export function declaredLimitsOf(limit: ServiceLimit): DeclaredLimits {
  const { concurrency, rate, perKey, isShared, src } = limit;
  return {
    concurrency: Number.isFinite(concurrency) ? concurrency : undefined,
    rate,
    keyConcurrency: perKey?.concurrency,
    keyRate: perKey?.rate,
    ...(isShared && { shared: { name: src, queue: queueRangeOf(limit).first } }),
  };
}

/** How long a permit is needed after its attempt was sent. */
export function longestWindowMs({ rate, perKey }: ServiceLimit): number {
  return Math.max(rate?.perMs ?? 0, perKey?.rate?.perMs ?? 0);
}

/** A queue with due calls, and the number of calls that its key's limits allow to start. */
export interface ReadyQueue {
  readonly queue: string;
  readonly allowed: number;
}

/**
 * Divide `room` free call slots evenly among the queues, of which there must be at most `room`. `hasMore` is true if a
 * queue gets fewer slots than its limits allow.
 */
export function divideSlots(
  queues: readonly ReadyQueue[],
  room: number,
): { readonly shares: readonly ReadyQueue[]; readonly hasMore: boolean } {
  const share = Math.floor(room / queues.length);
  return {
    shares: queues.map(({ queue, allowed }) => ({ queue, allowed: Math.min(allowed, share) })),
    hasMore: queues.some(({ allowed }) => allowed > share),
  };
}
