import { exponentialDelayMs } from "../kernel/exponential-delay.ts";
import { refuseMistake } from "../kernel/mistakes.ts";
import { describeUnknownOption, fieldsOf } from "../kernel/unknown-options.ts";
import { InvalidRetryPolicyError } from "./errors.ts";

/** The timeout of a call that declares none. */
export const DEFAULT_TIMEOUT_MS = 30_000;
/** The first delay and the longest delay of a service that has no retry policy. */
export const DEFAULT_BACKOFF_MS = 500;
export const BACKOFF_CAP_MS = 60_000;

const JITTERS = ["none", "full", "equal", "decorrelated"] as const;

/**
 * How a delay `d` is randomized, so that callers that failed together do not retry together.
 *
 * - `none`: `d`
 * - `full`: 0 to `d`
 * - `equal`: half of `d`, and up to half more
 * - `decorrelated`: base to three times the previous delay, at most the cap
 */
export type Jitter = (typeof JITTERS)[number];

/** Settings of a retry policy. */
export interface RetryPolicyOptions {
  /** Total attempts, including the first. Default 5, or unlimited if `maxElapsedMs` is set. */
  readonly maxAttempts?: number;
  /** Stop retrying this many milliseconds after the first failure. Default: no limit. */
  readonly maxElapsedMs?: number;
  /** Delay after the first failure, in milliseconds. Default 200. */
  readonly baseMs?: number;
  /** Backoff multiplier per failure. Default 2. */
  readonly factor?: number;
  /** Maximum delay in milliseconds. Default 30,000, or 32 times `baseMs` if `baseMs` is above 30,000. */
  readonly maxMs?: number;
  /** How each delay is randomized, so that calls that failed together do not retry together. Default `full`. */
  readonly jitter?: Jitter;
  /** Random number generator, 0 to 1. Default: `Math.random`; in a saga, a value derived from the instance's context. */
  readonly rng?: () => number;
}

/** Inputs to a delay other than the attempt number. */
export interface DelayCircumstances {
  /** The previous delay, for `decorrelated` jitter. Defaults to `baseMs`. */
  readonly previousMs?: number;
  /** Used if the policy has no `rng` of its own. */
  readonly rng?: () => number;
}

const OPTIONS = fieldsOf<RetryPolicyOptions>({
  maxAttempts: true,
  maxElapsedMs: true,
  baseMs: true,
  factor: true,
  maxMs: true,
  jitter: true,
  rng: true,
});

/** Exponential backoff with jitter, bounded by attempts or by time. Immutable. */
export class RetryPolicy {
  readonly maxAttempts: number;
  declare readonly maxElapsedMs?: number;
  readonly baseMs: number;
  readonly factor: number;
  readonly maxMs: number;
  readonly jitter: Jitter;
  readonly rng: (() => number) | undefined;

  /** @throws {InvalidRetryPolicyError} if a setting is unknown or out of range */
  constructor(options: RetryPolicyOptions = {}) {
    const unknown = describeUnknownOption(options, OPTIONS);
    if (unknown !== undefined)
      refuseMistake(new InvalidRetryPolicyError(`the RetryPolicy ${unknown}`));
    const { maxElapsedMs } = options;
    if (maxElapsedMs !== undefined) this.maxElapsedMs = maxElapsedMs;
    this.maxAttempts = options.maxAttempts ?? (maxElapsedMs === undefined ? 5 : Infinity);
    this.baseMs = options.baseMs ?? 200;
    this.factor = options.factor ?? 2;
    this.maxMs = options.maxMs ?? defaultCapMs(this.baseMs);
    this.jitter = options.jitter ?? "full";
    this.rng = options.rng;
    checkPolicy(this);
    Object.freeze(this);
  }

  /** Whether another attempt is allowed after this many failures, the first of which was `elapsedMs` ago. */
  canRetry(failures: number, elapsedMs = 0): boolean {
    return failures < this.maxAttempts && elapsedMs < (this.maxElapsedMs ?? Infinity);
  }

  /**
   * Milliseconds to wait after the given attempt has failed. Attempts are numbered from 1.
   *
   * @throws {InvalidRetryPolicyError} if `attempt` is below 1, or `rng` returns a value outside 0 to 1
   */
  delayMs(attempt: number, circumstances: DelayCircumstances = {}): number {
    if (!(attempt >= 1)) refuse(`attempt counts from 1, got ${attempt}`);
    const rng = this.rng ?? circumstances.rng ?? Math.random;
    const delay = exponentialDelayMs(this, attempt);
    switch (this.jitter) {
      case "none":
        return delay;
      case "full":
        return draw(rng) * delay;
      case "equal":
        return delay / 2 + (draw(rng) * delay) / 2;
      case "decorrelated": {
        const high = Math.min(this.maxMs, (circumstances.previousMs ?? this.baseMs) * 3);
        const low = Math.min(this.baseMs, high);
        return low + draw(rng) * (high - low);
      }
    }
  }

  /** Upper bound on the sum of the delays after all attempts. */
  longestWaitsMs(): number {
    if (this.maxAttempts === Infinity) return this.maxElapsedMs ?? Infinity;
    let sum = 0;
    let longest = this.jitter === "decorrelated" ? this.baseMs : 0;
    for (let attempt = 1; attempt <= this.maxAttempts; attempt += 1) {
      const before = longest;
      longest =
        this.jitter === "decorrelated"
          ? Math.min(this.maxMs, before * 3)
          : exponentialDelayMs(this, attempt);
      // The delay has stopped growing, so all remaining attempts use the same one.
      if (longest === before) return sum + longest * (this.maxAttempts - attempt + 1);
      sum += longest;
    }
    return sum;
  }
}

/** The retries of the calls of `defineSaga`. A call with any other policy does not wait out an outage. */
export const DEFAULT_RETRY: RetryPolicy = new RetryPolicy({ maxElapsedMs: 600_000, baseMs: 500 });

/** The usual cap would shorten even the first delay of a slow policy, which instead gets room to double five times. */
function defaultCapMs(baseMs: number): number {
  return baseMs > 30_000 ? Math.min(baseMs * 32, Number.MAX_VALUE) : 30_000;
}

function draw(rng: () => number): number {
  const drawn = rng();
  if (!(drawn >= 0 && drawn <= 1)) refuse(`rng must return a number from 0 to 1, got ${drawn}`);
  return drawn;
}

function checkPolicy(policy: RetryPolicy): void {
  const { maxAttempts, maxElapsedMs, baseMs, factor, maxMs, jitter } = policy;
  if (maxElapsedMs !== undefined && !(Number.isFinite(maxElapsedMs) && maxElapsedMs > 0))
    refuse(`maxElapsedMs must be a finite number above 0, got ${maxElapsedMs}`);
  if (maxAttempts === Infinity && maxElapsedMs !== undefined) {
    if (baseMs < 1 || maxMs < 1) refuse("unlimited attempts need a baseMs and maxMs of at least 1");
  } else if (!Number.isInteger(maxAttempts) || maxAttempts < 1) {
    const advice = maxAttempts === Infinity ? "; set maxElapsedMs to retry for a time" : "";
    refuse(`maxAttempts must be an integer of at least 1, got ${maxAttempts}${advice}`);
  }
  for (const [name, value, least] of [
    ["baseMs", baseMs, 0],
    ["maxMs", maxMs, 0],
    ["factor", factor, 1],
  ] as const) {
    if (!Number.isFinite(value) || value < least) {
      refuse(`${name} must be a finite number of at least ${least}, got ${value}`);
    }
  }
  if (!JITTERS.includes(jitter)) {
    refuse(`jitter must be one of ${JITTERS.join(", ")}, got ${jitter}`);
  }
}

function refuse(message: string): never {
  throw new InvalidRetryPolicyError(message);
}
