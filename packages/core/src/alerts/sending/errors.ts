// These end in a notification's outcome, and never reach an application, so they have no error codes.
import { RetryAfterError } from "../../kernel/retry-errors.ts";

/** This process may not send to a private host. Another process may have it in its `SAGASCOPE_ALERT_HOSTS`. */
export class HostNotAllowedError extends Error {}

/** The receiver would reject every further attempt too. */
export class NoticeRejectedError extends Error {}

/** A response other than 2xx. */
export class ReceiverStatusError extends RetryAfterError {
  readonly status: number;

  /** @param code - the receiver's name for the error, such as `channel_is_archived` */
  constructor(host: string, status: number, retryAfter: string | undefined, code?: string) {
    super(`'${host}' answered ${status}${code ? ` (${code})` : ""}`, { retryAfter });
    this.status = status;
  }
}
