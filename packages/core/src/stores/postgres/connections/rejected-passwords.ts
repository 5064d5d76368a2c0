import { sqlStateOf } from "../pg-errors.ts";

/** Long enough for a file or a function to deliver the new password of a rotation. */
const REJECTED_MS = 60_000;
const INVALID_PASSWORD = "28P01";
/** PgBouncer reports every failed login as a protocol violation. */
const PROTOCOL_VIOLATION = "08P01";

interface Rejections {
  readonly firstMs: number;
  readonly lastMs: number;
}

/** A registered symbol, because a bundler may duplicate this module. */
const REJECTIONS: unique symbol = Symbol.for("sagascope.rejectedPasswords.1");
const holder = globalThis as typeof globalThis & { [REJECTIONS]?: Map<string, Rejections> };

/** Record the outcome of an attempt to connect. Any outcome but a rejected password ends a series of rejections. */
export function recordLogin(url: string, error?: Error): void {
  holder[REJECTIONS] ??= new Map();
  const rejections = holder[REJECTIONS];
  if (error === undefined || !isRejection(error)) {
    rejections.delete(url);
    return;
  }
  const lastMs = performance.now();
  rejections.set(url, { firstMs: rejections.get(url)?.firstMs ?? lastMs, lastMs });
}

/** Whether the server has rejected every password for one of the URLs for a minute. A restart reads the settings again. */
export function isPasswordRejected(...urls: readonly (string | undefined)[]): boolean {
  return urls.some((url) => {
    const series = url === undefined ? undefined : holder[REJECTIONS]?.get(url);
    return series !== undefined && series.lastMs - series.firstMs >= REJECTED_MS;
  });
}

/** Whether the server rejected the password of this process's latest connection to `url`. */
export function wasLastLoginRejected(url: string): boolean {
  return holder[REJECTIONS]?.has(url) === true;
}

/** Whether an error of the driver, or a store's error that it caused, is a rejected password. */
export function isRejection(error: Error): boolean {
  const sqlState = sqlStateOf(error);
  if (sqlState === PROTOCOL_VIOLATION) return /authentication failed/.test(error.message);
  return sqlState === INVALID_PASSWORD;
}
