// How long an idempotency key is trusted, and which retry policies fit into the default.

import type { CallRetries } from "../charts/logic.ts";
import { DEFAULT_TIMEOUT_MS, RetryPolicy } from "./retry-policy.ts";

/** Many providers keep a key for 24 hours, and a request needs time to arrive. */
export const DEFAULT_KEY_LIFETIME_MS = 23 * 60 * 60 * 1_000;

/** Backoff reaches its cap long before this many retries, so later delays count as the last of these. */
const DELAYS_SUMMED_MAX = 1_000;

/** Where `logic.keys` has the policy of all calls of a service. No step can have this name. */
export function servicePolicyId(src: string): string {
  return `service:${src}`;
}

/** Why a value is no lifetime; undefined if it is absent, a positive integer or `Infinity`. */
export function findLifetimeProblem(lifetimeMs: unknown): string | undefined {
  const isWhole = Number.isInteger(lifetimeMs) || lifetimeMs === Infinity;
  if (lifetimeMs === undefined || (isWhole && Number(lifetimeMs) > 0)) return undefined;
  const given = typeof lifetimeMs === "string" ? `'${lifetimeMs}'` : String(lifetimeMs);
  return `must be a positive integer or Infinity, got ${given}`;
}

/** Whether a retry can start after the default lifetime, if each attempt and each delay takes as long as it may. */
export function outlastsDefaultLifetime(
  given: CallRetries,
  timeoutMs: number = DEFAULT_TIMEOUT_MS,
): boolean {
  // The policy's own generator would not give the longest delays.
  const retry =
    given instanceof RetryPolicy ? new RetryPolicy({ ...given, rng: undefined }) : given;
  if (timeoutMs + (retry.maxElapsedMs ?? Infinity) < DEFAULT_KEY_LIFETIME_MS) return false;
  const retries = retry.maxAttempts - 1;
  const summed = Math.min(retries, DELAYS_SUMMED_MAX);
  let startMs = 0;
  let previousMs: number | undefined;
  for (let attempt = 1; attempt <= summed; attempt += 1) {
    previousMs = retry.delayMs(attempt, { previousMs, rng: () => 1 });
    startMs += timeoutMs + previousMs;
  }
  const restMs = (retries - summed) * (timeoutMs + (previousMs ?? 0));
  return startMs + restMs >= DEFAULT_KEY_LIFETIME_MS;
}

/** The refusal of such a policy, after the name of what has it. */
export function describeOutlasting(option: string, alternative: string): string {
  return `can be retried after 23 hours, when its provider may have forgotten the idempotency key: set ${option} to how long the provider keeps keys (Infinity if a repeat is always safe), or ${alternative}`;
}
