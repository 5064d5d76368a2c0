import { InvalidConfigError } from "../kernel/errors.ts";

/** @throws {InvalidConfigError} unless the value is a whole number within the bounds */
export function checkWhole(setting: string, value: number, least: number, most: number): void {
  if (Number.isSafeInteger(value) && value >= least && value <= most) return;
  throw new InvalidConfigError(
    setting,
    `must be an integer from ${least} to ${most}, got ${value}`,
  );
}

/**
 * @param system - the broker's product name, since a project may have several settings named `url`
 * @throws {InvalidConfigError} unless the URL has one of the schemes; the error does not quote the URL, since it may
 *   hold a password
 */
export function checkUrl(system: string, url: string, schemes: readonly string[]): void {
  const protocol = URL.canParse(url) ? new URL(url).protocol.slice(0, -1) : "";
  if (schemes.includes(protocol)) return;
  throw new InvalidConfigError(
    "url",
    `of ${system} must be a URL with ${schemes.map((s) => `${s}://`).join(" or ")}`,
  );
}

/**
 * The error for a shard count that differs from the topic's existing one. Clients that disagree on the count would miss
 * messages or reorder a subject.
 */
export function shardMismatch(
  topic: string,
  existing: number | string,
  shards: number,
): InvalidConfigError {
  return new InvalidConfigError(
    "shards",
    `of topic '${topic}' must match its existing shard count (${existing}), got ${shards}`,
  );
}
