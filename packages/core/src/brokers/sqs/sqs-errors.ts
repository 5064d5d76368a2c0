import type { SendMessageRequest } from "@aws-sdk/client-sqs";
import { isError } from "../../kernel/realm.ts";
import {
  BrokerDeniedError,
  BrokerNotReadyError,
  BrokerRefusedError,
  BrokerUnavailableError,
} from "../errors.ts";

/** The broker's name in errors and logs. */
export const NAME = "sqs";

/** Whether an SDK error, or its classified form, means that the queue does not exist. */
export function isQueueMissing(error: unknown): boolean {
  return /QueueDoesNotExist|NonExistentQueue/.test(String(error));
}

/** Whether SQS accepted the credentials, but no policy allows the action. */
export function isUnauthorized(error: unknown): boolean {
  return (
    isError(error) && isError(error.cause) && /^AccessDenied(Exception)?$/.test(error.cause.name)
  );
}

/**
 * Attribute an invalid parameter of `SendMessage` to the message, since its other parameters are valid by construction.
 * The exception is a server that has no fair queues, and so rejects the group of every message.
 */
export function classifySendError(error: unknown, { MessageGroupId }: SendMessageRequest): unknown {
  if (!isError(error)) return error;
  const isInvalid = /^Invalid(MessageContents|(Parameter|Attribute)(Value|Name))/.test(error.name);
  const isOfQueue =
    /QueueUrl|ContentBasedDeduplication/.test(error.message) ||
    (MessageGroupId !== undefined && /MessageGroupId/.test(error.message));
  return isInvalid && !isOfQueue
    ? new BrokerRefusedError(NAME, `${error.name}: ${error.message}`, { cause: error })
    : error;
}

/** The HTTP status of an SDK error; 0 if there was no answer. */
export function statusOf(error: unknown): number {
  const { $metadata } = (error ?? {}) as {
    readonly $metadata?: { readonly httpStatusCode?: number };
  };
  return $metadata?.httpStatusCode ?? 0;
}

/** Convert an SDK error to the common broker errors; see also {@link classifySendError}. */
export function classifySqsError(error: unknown): unknown {
  if (!isError(error) || "fault" in error) return error;
  const status = statusOf(error);
  const problem = `${error.name}: ${error.message}`;
  const options = { cause: error };
  if (status === 413) return new BrokerRefusedError(NAME, problem, options);
  const isThrottled = status === 429 || /Throttl|TooMany|OverLimit/.test(error.name);
  if (isThrottled) return new BrokerUnavailableError(NAME, problem, options);
  if (status === 401 || status === 403 || /AccessDenied|CredentialsProviderError/.test(error.name))
    return new BrokerDeniedError(NAME, problem, options);
  return status >= 400 && status < 500
    ? new BrokerNotReadyError(NAME, problem, options)
    : new BrokerUnavailableError(NAME, problem, options);
}
