import { assign } from "xstate";
import type { LogicArgs, MachineLogic } from "../charts/logic.ts";
import { markPureLogic } from "../charts/pure-logic.ts";
import { engineNow } from "../kernel/engine-time.ts";
import type { RetryPolicy } from "./retry-policy.ts";

/** The names that a retry policy uses in a chart. */
export interface RetryNames {
  /** The prefix of the generated names: `reserveRetry` gives `reserveRetryBump`, `…Reset`, `…CanRetry` and `…Delay`. */
  readonly prefix: string;
  /** Context field that counts failures. */
  readonly counter: string;
}

/**
 * Express a retry policy as chart logic. `<prefix>Bump` counts a failure, `<prefix>CanRetry` checks whether an attempt
 * is left, `<prefix>Delay` is the backoff before it, or 0 if there is none, and `<prefix>Reset` clears the count and the error after a
 * success. With `decorrelated` jitter, the previous delay is kept in the context field `<counter>_delay_ms`. A
 * non-retryable error sets `<counter>_final`, which ends the retries without a delay. An error with `retryAfterMs` sets
 * the delay before the next attempt, but only lengthens it if the error shows an outage. With `maxElapsedMs`, `<counter>_since` holds the time of the first failure.
 *
 * Unless the policy has its own `rng`, the jitter is derived from the context. This keeps the step pure and lets a dry
 * run show the real delay, while still spreading out instances.
 */
export function retryLogic(policy: RetryPolicy, { prefix, counter }: RetryNames): MachineLogic {
  const delayField = `${counter}_delay_ms`;
  const finalField = `${counter}_final`;
  const sinceField = `${counter}_since`;
  const { maxElapsedMs } = policy;
  const isDecorrelated = policy.jitter === "decorrelated";

  function delayMs({ context }: LogicArgs, previousMs?: number): number {
    const rng = () => seededDraw(prefix, context);
    return policy.delayMs(Math.max(1, countOf(context[counter])), { previousMs, rng });
  }

  const leftMs = ({ context }: Pick<LogicArgs, "context">): number =>
    maxElapsedMs === undefined
      ? Infinity
      : Math.max(0, (context[sinceField] ?? engineNow()) + maxElapsedMs - engineNow());

  const canRetry = ({ context }: LogicArgs): boolean =>
    !context[finalField] && policy.canRetry(countOf(context[counter]));

  const bump = ({ context, event }: LogicArgs) => {
    const counted = { ...context, [counter]: countOf(context[counter]) + 1 };
    const isOutOfTime = leftMs({ context }) <= (event?.error?.retryAfterMs ?? 0);
    const change = {
      [counter]: counted[counter],
      ...(maxElapsedMs && { [sinceField]: context[sinceField] ?? engineNow() }),
      ...(event?.error?.nonRetryable || isOutOfTime ? { [finalField]: true } : {}),
    };
    if (!isDecorrelated) return change;
    return {
      ...change,
      [delayField]: delayMs({ context: counted, event }, context[delayField] ?? undefined),
    };
  };
  const reset = () => ({
    [counter]: 0,
    error: null,
    ...(maxElapsedMs && { [sinceField]: null }),
    ...(isDecorrelated ? { [delayField]: null } : {}),
  });
  return {
    actions: {
      [`${prefix}Bump`]: assign(markPureLogic(bump)),
      [`${prefix}Reset`]: assign(markPureLogic(reset)),
    },
    guards: {
      [`${prefix}CanRetry`]: canRetry,
    },
    delays: {
      [`${prefix}Delay`]: (args) => {
        if (!canRetry(args)) return 0;
        const { retryAfterMs: askedMs, isOutage } = args.event?.error ?? {};
        if (typeof askedMs === "number" && !isOutage) return askedMs;
        const backoffMs = isDecorrelated
          ? (args.context[delayField] ?? policy.baseMs)
          : delayMs(args);
        return Math.max(askedMs ?? 0, Math.min(backoffMs, leftMs(args)));
      },
    },
    waits: {
      [`${prefix}Delay`]: { timesMax: policy.maxAttempts, totalMs: policy.longestWaitsMs() },
    },
  };
}

function countOf(value: unknown): number {
  return typeof value === "number" ? value : 0;
}

const FNV_OFFSET = 0x811c9dc5;
const FNV_PRIME = 0x01000193;
const UINT32_COUNT = 2 ** 32;

/**
 * A deterministic pseudo-random number in [0, 1), derived from the seeds. It is random enough for retry jitter, and
 * keeps the step pure. Uses FNV-1a over the JSON text, followed by murmur3's finalizer, because FNV's high bits mix
 * poorly.
 */
export function seededDraw(...seeds: readonly unknown[]): number {
  const text = JSON.stringify(seeds);
  let hash = FNV_OFFSET;
  for (let at = 0; at < text.length; at += 1) {
    hash = Math.imul(hash ^ text.charCodeAt(at), FNV_PRIME);
  }
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35);
  return ((hash ^ (hash >>> 16)) >>> 0) / UINT32_COUNT;
}
