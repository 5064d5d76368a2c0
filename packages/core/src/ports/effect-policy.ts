import type { CallRetries } from "../charts/logic.ts";
import { exponentialDelayMs } from "../kernel/exponential-delay.ts";
import type { ServicePolicy } from "../projects/project.ts";
import { BACKOFF_CAP_MS, DEFAULT_BACKOFF_MS, DEFAULT_TIMEOUT_MS } from "../sagas/retry-policy.ts";

const DOUBLINGS_MAX = 20;
/** Default attempts for side-effect actions, and for calls whose failure the chart does not handle. */
const UNHANDLED_ATTEMPTS_MAX = 5;

/**
 * The minimum number of attempts before a call that crashes its worker in isolation is failed, even if its policy
 * allows fewer. A low limit meant for errors that the chart handles should not apply to crashes, and some crashes may
 * have had another cause.
 */
export const ISOLATED_CRASHES_MIN = 5;

/** An attempt of a step with a lookup may ask, ask again if its key has expired meanwhile, send, and ask once more. */
export const REQUESTS_WITH_LOOKUP = 4;

/** A call's timeout and retry settings. */
export interface EffectPolicy {
  readonly timeoutMs: number;
  /** How many requests an attempt may make, each with that timeout. Default 1. */
  readonly requestsMax?: number;
  readonly attemptsMax: number;
  readonly backoffMs: number;
  /** A retry policy that replaces the default exponential backoff. */
  readonly retry?: CallRetries;
}

/** The sources of a service's policy. */
export interface DeclaredPolicies {
  /** The project's setting, which takes precedence. */
  readonly declared?: ServicePolicy;
  /** The retry policy from the machine's logic; set for a saga's compensations. */
  readonly retry?: CallRetries;
  /** The timeout from the machine's logic; set for a saga's steps. */
  readonly timeoutMs?: number;
}

/**
 * A call's effective policy. By default, if the chart handles the service's error, the first failure goes to the chart;
 * otherwise the engine retries before dead-lettering. A declared policy overrides both defaults.
 */
export function effectPolicyOf(
  { declared = {}, retry: ofLogic, timeoutMs: byLogic = DEFAULT_TIMEOUT_MS }: DeclaredPolicies,
  chartHandlesErrors: boolean,
): EffectPolicy {
  const { timeoutMs = byLogic, backoffMs = DEFAULT_BACKOFF_MS } = declared;
  const retry = declaresRetries(declared) ? declared.retry : ofLogic;
  if (retry !== undefined) return { timeoutMs, backoffMs, attemptsMax: retry.maxAttempts, retry };
  const byDefault = chartHandlesErrors ? 1 : UNHANDLED_ATTEMPTS_MAX;
  return { timeoutMs, backoffMs, attemptsMax: declared.attemptsMax ?? byDefault };
}

/** Whether a project has chosen a service's retries. */
export function declaresRetries({ retry, attemptsMax, backoffMs }: ServicePolicy = {}): boolean {
  return (retry ?? attemptsMax ?? backoffMs) !== undefined;
}

/** The most retry delays that are summed individually. Backoff reaches its cap long before this many retries. */
const WAITS_SUMMED_MAX = 100;

/**
 * The longest time until a call's outcome reaches its chart, assuming that a worker starts each attempt when it is due, and
 * that the call waits for no outage or pause.
 */
export function longestCallMs(policy: EffectPolicy): number {
  if (policy.attemptsMax === Infinity)
    return (policy.retry?.maxElapsedMs ?? Infinity) + 2 * policy.timeoutMs;
  const waits = policy.attemptsMax - 1;
  const summed = Math.min(waits, WAITS_SUMMED_MAX);
  let sum = policy.attemptsMax * policy.timeoutMs;
  let longest = 0;
  for (let attempt = 1; attempt <= summed; attempt += 1) {
    longest = effectBackoffMs(policy, attempt, () => 1);
    sum += longest;
  }
  return sum + (waits - summed) * longest;
}

/**
 * The delay before a call's next attempt: from its retry policy, or else exponential backoff of which a quarter is
 * jitter.
 *
 * @param attempts - failed attempts so far, at least 1
 */
export function effectBackoffMs(
  policy: EffectPolicy,
  attempts: number,
  random: () => number = Math.random,
): number {
  if (policy.retry !== undefined) return retryWaitMs(policy.retry, attempts, random);
  const delay = { baseMs: policy.backoffMs, factor: 2, maxMs: BACKOFF_CAP_MS };
  const full = exponentialDelayMs(delay, Math.min(attempts, DOUBLINGS_MAX + 1));
  return Math.round(full * (0.75 + 0.25 * random()));
}

/**
 * The delay that a retry policy gives after `attempts` failures. With decorrelated jitter each delay depends on the
 * previous delay, which is not stored. The whole sequence is therefore drawn again from the start, which gives the same
 * distribution.
 */
function retryWaitMs(retry: CallRetries, attempts: number, random: () => number): number {
  let previousMs: number | undefined;
  for (let attempt = 1; attempt <= attempts; attempt += 1) {
    previousMs = retry.delayMs(attempt, { previousMs, rng: random });
  }
  return Math.round(previousMs ?? 0);
}
