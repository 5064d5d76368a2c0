import { InvalidConfigError } from "../../kernel/errors.ts";

/** The polling interval for a table, which backs off while the table is empty. */
export interface PollSettings {
  readonly minMs: number;
  readonly maxMs: number;
  /** Multiplier applied to the interval after each empty poll. */
  readonly factor: number;
  /** Shorten each interval by up to this fraction, so that consumers do not poll in lockstep; default none. */
  readonly jitter?: number;
}

/** A polling interval with backoff while idle. */
export interface AdaptivePoll {
  /** @returns milliseconds to wait after a poll that found `found` messages; 0 after a full batch */
  after(found: number, batchSize: number): number;
  /** Return to the shortest interval. */
  reset(): void;
}

/** @throws {InvalidConfigError} naming the invalid setting */
export function createAdaptivePoll(
  { minMs, maxMs, factor, jitter = 0 }: PollSettings,
  rng: () => number = Math.random,
): AdaptivePoll {
  if (!(Number.isFinite(minMs) && minMs > 0)) {
    throw new InvalidConfigError("poll.minMs", `must be more than 0, got ${minMs}`);
  }
  if (!(Number.isFinite(maxMs) && maxMs >= minMs)) {
    throw new InvalidConfigError("poll.maxMs", `must be at least minMs ${minMs}, got ${maxMs}`);
  }
  if (!(Number.isFinite(factor) && factor >= 1)) {
    throw new InvalidConfigError("poll.factor", `must be at least 1, got ${factor}`);
  }
  if (!(jitter >= 0 && jitter <= 1)) {
    throw new InvalidConfigError("poll.jitter", `must be from 0 to 1, got ${jitter}`);
  }
  let nextMs = minMs;
  return {
    after(found, batchSize) {
      if (found > 0) nextMs = minMs;
      if (found >= batchSize) return 0;
      const waitMs = nextMs;
      if (found === 0) nextMs = Math.min(maxMs, nextMs * factor);
      return Math.round(waitMs * (1 - jitter * rng()));
    },
    reset() {
      nextMs = minMs;
    },
  };
}
