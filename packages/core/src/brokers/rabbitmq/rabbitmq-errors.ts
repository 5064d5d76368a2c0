import { SagascopeError } from "../../kernel/errors.ts";
import { isError } from "../../kernel/realm.ts";
import {
  BrokerDeniedError,
  BrokerNotReadyError,
  BrokerUnavailableError,
  isOutage,
} from "../errors.ts";

/** The broker's name in errors and logs. */
export const NAME = "rabbitmq";

/** AMQP 0-9-1 reply codes for denied access: access-refused, and not-allowed (for a virtual host). */
const DENIALS: ReadonlySet<unknown> = new Set([403, 530]);
/** Other permanent errors: not-found, resource-locked and precondition-failed. */
const REFUSALS: ReadonlySet<unknown> = new Set([404, 405, 406]);

/** Whether the server rejected the operation, which means that the connection still works. */
export function isRefusal(error: unknown): boolean {
  if (error instanceof SagascopeError) return !isOutage(error);
  const code = codeOf(error);
  return REFUSALS.has(code) || DENIALS.has(code);
}

/** Convert an amqplib error to the common broker errors. */
export function classifyRabbitMqError(error: unknown): unknown {
  if (!isError(error) || "fault" in error) return error;
  const options = { cause: error };
  const code = codeOf(error);
  if (DENIALS.has(code)) return new BrokerDeniedError(NAME, error.message, options);
  return REFUSALS.has(code)
    ? new BrokerNotReadyError(NAME, error.message, options)
    : new BrokerUnavailableError(NAME, error.message, options);
}

/** An error's AMQP reply code. For a failed handshake, the code appears only in the error's message. */
export function codeOf(error: unknown): unknown {
  const { code, message } = (error ?? {}) as { readonly code?: unknown; readonly message?: string };
  if (typeof code === "number") return code;
  const fromMessage = /^Handshake terminated by server: (\d{3})/.exec(message ?? "")?.[1];
  return fromMessage === undefined ? undefined : Number(fromMessage);
}
