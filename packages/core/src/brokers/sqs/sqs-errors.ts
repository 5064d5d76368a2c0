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

/** Convert an SDK error to the common broker errors. Only size and character errors are attributed to the message. */
export function classifySqsError(error: unknown): unknown {
  if (!isError(error) || "fault" in error) return error;
  const { $metadata } = error as { readonly $metadata?: { readonly httpStatusCode?: number } };
  const status = $metadata?.httpStatusCode ?? 0;
  const problem = `${error.name}: ${error.message}`;
  const options = { cause: error };
  if (
    status === 413 ||
    /^InvalidMessageContents|^InvalidParameterValue.*must be shorter/.test(problem)
  )
    return new BrokerRefusedError(NAME, problem, options);
  const isThrottled = status === 429 || /Throttl|TooMany|OverLimit/.test(error.name);
  if (isThrottled) return new BrokerUnavailableError(NAME, problem, options);
  if (status === 401 || status === 403 || /AccessDenied|CredentialsProviderError/.test(error.name))
    return new BrokerDeniedError(NAME, problem, options);
  return status >= 400 && status < 500
    ? new BrokerNotReadyError(NAME, problem, options)
    : new BrokerUnavailableError(NAME, problem, options);
}
