import type { RawMessage } from "../../envelope/messages/raw-message.ts";
import { valueAt } from "../../kernel/json-pointer.ts";
import { type Failure, unrecordedError } from "../dead-letter-queue.ts";
import { bodyJson } from "../message-field.ts";
import { countOf, textOf } from "../raw-headers.ts";

/**
 * Matches the attributes that Lambda, SNS, EventBridge and EventBridge Scheduler add to a message that they send to a
 * dead-letter queue.
 */
export const SERVICE_FAILURE_ATTRIBUTES =
  /^(RequestID|Error(Code|Message)|ERROR_(CODE|MESSAGE)|(RULE|TARGET|SCHEDULE)_ARN|RETRY_ATTEMPTS|EXHAUSTED_RETRY_CONDITION)$/;

/** The queue whose redrive policy moved a message, as SQS recorded it. */
export function recordedSource({ properties }: RawMessage): string | undefined {
  return textOf(properties.DeadLetterQueueSourceArn)?.split(":").at(-1);
}

/**
 * Why and where a message failed.
 *
 * @param onlySource - assumed as the origin if SQS recorded none and no other service sent the message
 */
export function sqsFailure(message: RawMessage, queue: string, onlySource?: string): Failure {
  const origin = recordedSource(message);
  if (origin === undefined)
    return serviceFailure(message) ?? { origin: onlySource, error: unrecordedError(queue) };
  return {
    origin,
    error: { name: "MaxReceiveCount", message: `reached the maxReceiveCount of ${origin}` },
  };
}

/**
 * The failure of a message that an AWS service sent directly to the dead-letter queue. It has no origin, because the
 * message was never in a source queue.
 */
export function serviceFailure(message: RawMessage): Failure | undefined {
  if (recordedSource(message) !== undefined) return undefined;
  // Read the attributes from `rawHeaders`, since only those remain after an operator edits the headers.
  const headers = Object.fromEntries(
    message.rawHeaders.map(([name, attribute]) => [name, textOf(valueAt(attribute, "/value"))]),
  );
  const json = bodyJson(message.body);
  const field = (pointer: string) => textOf(valueAt(json, pointer));
  const errorOf = (name: string, text: string | undefined) => ({
    name,
    message: text ?? "no message recorded",
  });
  if ((headers.RULE_ARN ?? headers.SCHEDULE_ARN) !== undefined) {
    const retries = countOf(headers.RETRY_ATTEMPTS);
    return {
      error: errorOf(headers.ERROR_CODE ?? "DeliveryFailed", headers.ERROR_MESSAGE),
      attempts: retries === undefined ? undefined : retries + 1,
      type: field("/detail-type"),
    };
  }
  if (headers.RequestID !== undefined && (headers.ErrorCode ?? headers.ErrorMessage) !== undefined)
    return {
      // Do not use a numeric code as the error's name: Lambda's code is an HTTP status, and is 200 if the function
      // itself failed.
      error: errorOf(
        headers.ErrorCode?.replace(/^\d+$/, "") || "InvocationFailed",
        headers.ErrorMessage,
      ),
      correlationId: headers.RequestID,
    };
  // The record that Lambda sends to an on-failure destination.
  const condition = field("/requestContext/condition");
  if (condition !== undefined && field("/requestContext/functionArn") !== undefined)
    return {
      error: errorOf(
        field("/responsePayload/errorType") ?? condition,
        field("/responsePayload/errorMessage"),
      ),
      attempts: countOf(field("/requestContext/approximateInvokeCount")),
      correlationId: field("/requestContext/requestId"),
    };
  const topic = field("/Type") === "Notification" ? field("/TopicArn") : undefined;
  return topic === undefined
    ? undefined
    : {
        error: errorOf(
          "DeliveryFailed",
          `SNS could not deliver it from ${topic.split(":").at(-1)}`,
        ),
      };
}

/**
 * Whether a queue's access policy lets SNS or EventBridge send to it. The policy is the only evidence, because a raw
 * SNS message does not show where it came from.
 */
export function admitsServices(policy = ""): boolean {
  return /"(sns|events)\.amazonaws\.com|"arn:[\w-]+:(sns|events):/.test(policy);
}
