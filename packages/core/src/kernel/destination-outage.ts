import { InvalidConfigError, MissingExtraError, SagascopeError } from "./errors.ts";
import type { LogFields, Logger } from "./logger.ts";
import type { Failure } from "./outcomes/failure.ts";
import { httpStatusIn } from "./outcomes/reply-status.ts";
import { isError } from "./realm.ts";
import { isNonRetryable } from "./retry-errors.ts";

/** Socket and DNS error codes of Node and its `fetch`. */
const NETWORK_CODE =
  /^(ECONN(REFUSED|RESET|ABORTED)|ETIMEDOUT|EPIPE|E(HOST|NET)(UNREACH|DOWN)|ENOTFOUND|EAI_AGAIN|UND_ERR_(SOCKET|\w+_TIMEOUT))$/;
/** How many levels of an error's `cause` chain are examined. Limited because the chain may be cyclic. */
const CAUSES_MAX = 5;
/** A rate limit, or a proxy whose server is down. */
const BUSY_STATUSES: readonly unknown[] = [429, 502, 503, 504];

/**
 * Whether a publish failed because of the destination rather than the message, and so must not use up an attempt.
 *
 * Sagascope errors are classified by their `fault`; a misconfigured destination counts as an outage, because it fails
 * every message. For errors from a user's function, only timeouts, connection errors and busy replies are outages,
 * because such a function rejects a message by throwing.
 */
export function isDestinationOutage(
  error: unknown,
  { countsNetworkErrors = false }: { readonly countsNetworkErrors?: boolean } = {},
): boolean {
  let current = error;
  for (let depth = 0; depth < CAUSES_MAX && isError(current); depth += 1) {
    if (current instanceof InvalidConfigError || current instanceof MissingExtraError) return true;
    if (current instanceof SagascopeError) return current.fault === "infrastructure";
    const code = "code" in current ? String(current.code) : "";
    if (current.name === "TimeoutError" || NETWORK_CODE.test(code)) return !countsNetworkErrors;
    current = current.cause;
  }
  return !countsNetworkErrors && isBusyReply(error);
}

/** Whether a user's function has thrown HTTP 429, 502, 503 or 504, as its client's error or as a cause such as a `Response`. */
export function isBusyReply(error: unknown): boolean {
  let current = error as Failure | null | undefined;
  for (let depth = 0; depth < CAUSES_MAX && current; depth += 1) {
    if (current instanceof SagascopeError || isNonRetryable(current)) return false;
    if (BUSY_STATUSES.includes(httpStatusIn(current))) return true;
    current = current.cause as typeof current;
  }
  return false;
}

/** Logs the start and the end of each outage once. */
export interface DestinationWatch {
  failed(error: unknown): void;
  worked(): void;
  isDown(): boolean;
}

/**
 * Create a `DestinationWatch`, which logs when an outage starts and ends.
 *
 * @param system - constant text that names the watched system, such as `a relay's destination`
 */
export function watchDestination(
  logger: Logger,
  system: string,
  fields: LogFields,
): DestinationWatch {
  let downSinceMs: number | undefined;
  return {
    failed(error) {
      if (downSinceMs !== undefined) return;
      downSinceMs = performance.now();
      logger.warn(`${system} is unavailable; retrying without counting attempts`, {
        ...fields,
        error,
      });
    },
    worked() {
      if (downSinceMs === undefined) return;
      const outageMs = Math.round(performance.now() - downSinceMs);
      downSinceMs = undefined;
      logger.info(`${system} is available again`, { ...fields, outageMs });
    },
    isDown: () => downSinceMs !== undefined,
  };
}
