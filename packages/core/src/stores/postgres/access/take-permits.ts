import type { Sql } from "../sql.ts";

/** Takes permits in a single statement, so that each concurrent caller sees the count left by the previous one. */
const TAKE = `
  INSERT INTO sagascope.rate_limit AS r (key, used, resets_at)
  VALUES ($1, $2::integer, clock_timestamp() + $4::double precision * interval '1 ms')
  ON CONFLICT (key) DO UPDATE SET
    used = CASE WHEN r.resets_at <= clock_timestamp() THEN excluded.used ELSE r.used + $2::integer END,
    resets_at = CASE WHEN r.resets_at <= clock_timestamp() THEN excluded.resets_at ELSE r.resets_at END
  WHERE r.used < $3::integer OR r.resets_at <= clock_timestamp()
  RETURNING used, extract(epoch FROM resets_at - clock_timestamp()) * 1000 AS "leftMs"`;

const TIME_LEFT = `
  SELECT greatest(0, extract(epoch FROM resets_at - clock_timestamp()) * 1000) AS "leftMs"
  FROM sagascope.rate_limit WHERE key = $1`;

const DELETE_EXPIRED =
  "DELETE FROM sagascope.rate_limit WHERE resets_at < clock_timestamp() - interval '1 hour'";

/** A rate limit: `max` calls per window of `windowMs`, by the database's clock. */
export interface RateLimit {
  /** What is counted, such as `sign-in:10.0.0.7`. */
  readonly key: string;
  readonly max: number;
  readonly windowMs: number;
}

/** The number of permits granted, and the time left in the window in ms. */
export interface Permits {
  readonly granted: number;
  readonly leftMs: number;
}

/**
 * Take `count` permits, or as many as remain in the window. The count is shared by all processes that use the database.
 * Concurrent callers are never granted more than `max` calls in a window.
 */
export async function takePermits(sql: Sql, limit: RateLimit, count = 1): Promise<Permits> {
  const { key, max, windowMs } = limit;
  const [taken] = await sql.query<{ used: number; leftMs: string }>(
    "acquire rate limit permits",
    TAKE,
    [key, count, max, windowMs],
  );
  if (taken) {
    const tooMany = Math.max(0, taken.used - max);
    return { granted: Math.max(0, count - tooMany), leftMs: Number(taken.leftMs) };
  }
  const [row] = await sql.query<{ leftMs: string }>("read rate limit", TIME_LEFT, [key]);
  return { granted: 0, leftMs: Number(row?.leftMs ?? windowMs) };
}

/** Delete expired rate limit windows. */
export async function deleteExpiredRateLimits(sql: Sql): Promise<void> {
  await sql.query("delete old rate limits", DELETE_EXPIRED);
}
