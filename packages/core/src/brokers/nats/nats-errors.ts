import { isError } from "../../kernel/realm.ts";
import {
  BrokerDeniedError,
  BrokerNotReadyError,
  BrokerRefusedError,
  BrokerUnavailableError,
} from "../errors.ts";

/** The broker's name in errors and logs. */
export const NAME = "nats";

/** JetStream API codes: the message, or its headers, exceed the stream's limit. */
const TOO_LARGE: ReadonlySet<unknown> = new Set([10_054, 10_097]);

/** Whether the error means missing, wrong or expired credentials, or no permission for a subject. */
export function isDenied(error: unknown): boolean {
  const names = [
    "AuthorizationError",
    "UserAuthenticationExpiredError",
    "PermissionViolationError",
  ];
  return isError(error) && (names.includes(error.name) || isDenied(error.cause));
}

/** JetStream API codes: no such consumer, message or stream. */
const NOT_FOUND: ReadonlySet<unknown> = new Set([10_014, 10_037, 10_059]);

/** Whether the server reported that a stream, consumer or message does not exist. */
export function isNotFound(error: unknown): boolean {
  return isError(error) && "code" in error && NOT_FOUND.has(error.code);
}

/** Whether NATS 2.10 or later refused to add a consumer, because one of that name has other settings. */
export function isConsumerExisting(error: unknown): boolean {
  return isError(error) && "code" in error && error.code === 10_148;
}

/** Whether a consumer's `max_ack_pending` exceeds the limit of the server, account or stream. */
export function isOverAckLimit(error: unknown): boolean {
  return isError(error) && "code" in error && error.code === 10_121;
}

/**
 * Whether no stream listens on a publish's subject. The client reports that as JetStream being disabled, or as "no
 * responders" if its two packages use different copies of `@nats-io/nats-core`.
 */
export function isStreamMissing(error: unknown): boolean {
  const names = ["JetStreamNotEnabled", "NoResponders"];
  return isError(error) && (names.includes(error.name) || isStreamMissing(error.cause));
}

/** Convert a client error to the common broker errors. Only a size error is attributed to the message. */
export function classifyNatsError(error: unknown, domain?: string): unknown {
  if (!isError(error) || "fault" in error) return error;
  const { code } = error as { readonly code?: unknown };
  if (error.name === "TimeoutError") return new BrokerUnavailableError(NAME, "no answer in time");
  const options = { cause: error };
  if (isDenied(error)) return new BrokerDeniedError(NAME, error.message, options);
  if (TOO_LARGE.has(code) || error.message.includes("max_payload"))
    return new BrokerRefusedError(NAME, error.message, options);
  if (isStreamMissing(error))
    return new BrokerUnavailableError(
      NAME,
      `the stream is missing, or JetStream is not running${domain === undefined ? "" : ` in domain '${domain}'`}`,
      options,
    );
  const isAnswer = "apiError" in error || (typeof code === "number" && code < 500);
  return isAnswer
    ? new BrokerNotReadyError(NAME, error.message, options)
    : new BrokerUnavailableError(NAME, error.message, options);
}
