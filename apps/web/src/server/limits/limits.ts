import { createHmac } from "node:crypto";
import { deleteExpiredRateLimits, takePermits } from "@sagascope/core/internal";
import { fromPg } from "@sagascope/core/postgres";
import type pg from "pg";
import { TooManyRequestsError } from "../access/errors.ts";
import { createIngestRateReservation, type IngestRateReservation } from "./rate-reservation.ts";

const MINUTE_MS = 60_000;
/** The number of batches in which a window's permits are reserved. Each process may leave one batch unused. */
const BATCHES_PER_WINDOW = 50;

/** How long a used authenticator code is remembered. Must cover the three 30 s periods in which a code is valid. */
const CODE_MS = 120_000;
/**
 * How often expired rate-limit rows are deleted. Cleanup is needed because every attempted address creates a row, even
 * a made-up address.
 */
const CLEANUP_INTERVAL_MS = 600_000;

/** A rate limit on one kind of attempt by one client. */
export interface AttemptLimit {
  readonly what: "sign-in" | "account" | "second-factor" | "link" | "register";
  /** An IP address or a hashed email address. */
  readonly who: string;
  readonly perMinute: number;
}

/**
 * Count one attempt against a limit that all consoles share.
 *
 * @throws {TooManyRequestsError} if the limit is exceeded
 */
export async function countRateLimitedAttempt(
  pool: pg.Pool,
  { what, who, perMinute }: AttemptLimit,
): Promise<void> {
  const sql = fromPg(pool);
  const limit = { key: `${what}:${who}`.slice(0, 400), max: perMinute, windowMs: MINUTE_MS };
  const { granted, leftMs } = await takePermits(sql, limit);
  await cleanUpIfDue(pool);
  if (granted === 0) throw new TooManyRequestsError(leftMs);
}

/**
 * The rate-limit key for an email address. It is a keyed hash, because the text may be a password typed into the wrong
 * field.
 */
export function countedEmail(email: string, secret: string): string {
  return createHmac("sha256", secret).update(`sign-in:${email}`).digest("base64url");
}

/** Mark a user's authenticator code as used. Returns false if it was already used. */
export async function spendCode(pool: pg.Pool, userId: string, code: string): Promise<boolean> {
  const limit = { key: `code:${userId}:${code}`.slice(0, 400), max: 1, windowMs: CODE_MS };
  return (await takePermits(fromPg(pool), limit)).granted > 0;
}

const lastCleanupAtMs = new WeakMap<pg.Pool, number>();

async function cleanUpIfDue(pool: pg.Pool): Promise<void> {
  const nowMs = performance.now();
  if (nowMs - (lastCleanupAtMs.get(pool) ?? Number.NEGATIVE_INFINITY) < CLEANUP_INTERVAL_MS) return;
  lastCleanupAtMs.set(pool, nowMs);
  await deleteExpiredRateLimits(fromPg(pool));
}

const reservations = new WeakMap<pg.Pool, Map<number, IngestRateReservation>>();

/**
 * Count one event request against a token's rate limit.
 *
 * @throws {TooManyRequestsError} if the limit is exceeded
 */
export async function countIngestRequest(
  pool: pg.Pool,
  tokenId: string,
  perMinute: number,
): Promise<void> {
  const { refusedMs } = await reservationFor(pool, perMinute).take(`ingest:${tokenId}`);
  if (refusedMs > 0) throw new TooManyRequestsError(refusedMs);
}

function reservationFor(pool: pg.Pool, perMinute: number): IngestRateReservation {
  const own = reservations.get(pool) ?? new Map<number, IngestRateReservation>();
  reservations.set(pool, own);
  const cached = own.get(perMinute);
  if (cached) return cached;
  const sql = fromPg(pool);
  const fetch = (key: string, count: number) =>
    takePermits(sql, { key, max: perMinute, windowMs: MINUTE_MS }, count);
  const made = createIngestRateReservation(
    fetch,
    Math.max(1, Math.floor(perMinute / BATCHES_PER_WINDOW)),
  );
  own.set(perMinute, made);
  return made;
}
