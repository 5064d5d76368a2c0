import { randomFillSync } from "node:crypto";
import type { Clock } from "./clock.ts";
import { systemClock } from "./clock.ts";
import { InvalidConfigError } from "./errors.ts";

const RANDOM_BYTES = 10;
/** Number of ids whose random bytes are fetched in one system call. */
const RANDOM_POOL = 100;
const TAIL_BITS = 74n;
const TAIL_LIMIT = 1n << TAIL_BITS;
const RAND_B_BITS = 62n;
const RAND_B_MASK = (1n << RAND_B_BITS) - 1n;
const VARIANT = 0b10n << RAND_B_BITS;
/** Ten random bytes hold 80 bits, of which the id uses 74. */
const SURPLUS_BITS = 6n;
const TIMESTAMP_MAX_MS = 2 ** 48 - 1;

/** The id generator's sources of time and randomness, injectable so that a sequence can be reproduced exactly. */
export interface IdMinterOptions {
  readonly clock?: Clock;
  /** Returns ten fresh random bytes; cryptographically strong by default. */
  readonly randomTen?: () => Uint8Array;
}

/** Generates one id. `nowMs` overrides the clock, in milliseconds since 1970. */
export type MintId = (nowMs?: number) => string;

/**
 * Create a generator of UUIDv7 ids (RFC 9562): 48 bits of milliseconds, then 74 random bits.
 *
 * Ids from one generator are strictly increasing, also when compared as strings: within one millisecond, or when the
 * clock steps back, the last id is incremented. Only the random bits prevent collisions between generators.
 *
 * @throws {InvalidConfigError} from the generator, if the time is not a whole millisecond between 1970 and 10889
 */
export function createIdMinter(options: IdMinterOptions = {}): MintId {
  const { clock = systemClock, randomTen = createRandomBytePool() } = options;
  let lastMs = -1;
  let tail = 0n;

  return (nowMs = clock.now().getTime()) => {
    checkTimestamp(nowMs);
    if (nowMs > lastMs) {
      lastMs = nowMs;
      tail = drawTail(randomTen);
    } else if (tail + 1n < TAIL_LIMIT) {
      tail += 1n;
    } else {
      checkTimestamp(lastMs + 1);
      lastMs += 1;
      tail = drawTail(randomTen);
    }
    return formatUuid(lastMs, tail);
  };
}

/**
 * Generate an id with the process-wide generator.
 *
 * @param nowMs overrides the system clock; after a future time, later ids keep that timestamp until the clock catches
 *   up
 */
export const newId: MintId = createIdMinter();

function checkTimestamp(nowMs: number): void {
  if (!Number.isInteger(nowMs) || nowMs < 0 || nowMs > TIMESTAMP_MAX_MS) {
    throw new InvalidConfigError("nowMs", `must be whole milliseconds since 1970, got ${nowMs}`);
  }
}

/**
 * Fetches random bytes in bulk, because a system call per id would cost more than the rest of generating it. Bytes are
 * never reused.
 */
function createRandomBytePool(): () => Uint8Array {
  const pool = new Uint8Array(RANDOM_BYTES * RANDOM_POOL);
  let used = pool.length;
  return () => {
    if (used === pool.length) {
      randomFillSync(pool);
      used = 0;
    }
    used += RANDOM_BYTES;
    return pool.subarray(used - RANDOM_BYTES, used);
  };
}

function drawTail(randomTen: () => Uint8Array): bigint {
  return BigInt(`0x${Buffer.from(randomTen()).toString("hex")}`) >> SURPLUS_BITS;
}

function formatUuid(ms: number, tail: bigint): string {
  const time = ms.toString(16).padStart(12, "0");
  const randA = (tail >> RAND_B_BITS).toString(16).padStart(3, "0");
  const randB = (VARIANT | (tail & RAND_B_MASK)).toString(16);
  return `${time.slice(0, 8)}-${time.slice(8)}-7${randA}-${randB.slice(0, 4)}-${randB.slice(4)}`;
}
